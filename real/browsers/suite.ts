import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual, parseArgs } from 'node:util'
import { labsOnPage } from '../../e2e/support/built-in.ts'
import { labsOnDisk } from '../../src/cli/loaders.ts'
import { servePage } from '../../src/cli/page-server.ts'
import { type Sandbox, SetupError, type Suite } from '../suite.ts'
import { type Browser, openChromium, openFirefox, type Size } from './browser.ts'
import { begin, crashAndRun, measure, openMessageMenu, press, type Sizes, takeErrors } from './in-page.ts'
import { openWebKit } from './webkit.ts'

const OTHERS: Record<string, (size: Size, sandbox: Sandbox) => Promise<Browser>> = {
  firefox: openFirefox,
  webkit: openWebKit,
}

/** Found by landmarks and accessible names where they have one. Every topic must show the first three. */
const PARTS = {
  stage: '[aria-label="Stage"]',
  caption: '[aria-label="Caption"]',
  dock: 'footer',
  header: 'header',
  'test list': '[aria-label="Tests"]',
  'message menu': '.message-card',
  lesson: '[aria-label="Lesson"]',
  dialog: 'dialog[open]',
}

/** Browsers round text differently. */
const TOLERANCE = { pixels: 6, share: 0.05 }
const SETTLE_MS = 15_000

interface Visit {
  name: string
  query: string
  scenario: string | null
  /** A button to press at the end. */
  button?: string
  /** Set for a page that is only measured: the part that it must show. */
  still?: keyof typeof PARTS
}

const EXTRAS: readonly Visit[] = [
  { name: 'workbench/exercise', query: 'lab=workbench', scenario: null },
  { name: 'raft/projector', query: 'lab=raft&size=projector', scenario: null },
  { name: 'raft/inspect', query: 'lab=raft&tools=all', scenario: null },
  { name: 'raft/share', query: 'lab=raft&sandbox', scenario: null, button: 'Share' },
  { name: 'cap/lesson', query: 'scenario=cap/what-a-cut-costs', scenario: null, still: 'lesson' },
  { name: 'course', query: 'course', scenario: null, still: 'dialog' },
]

interface Result {
  fingerprint: string
  /** By the step of the visit. */
  sizes: Record<string, Sizes>
  errors: string[]
}

/** Opens every topic in Firefox and WebKit, acts, and compares fingerprints and sizes with Chromium's. */
export const suite: Suite = {
  async run(sandbox, args) {
    const { names, only, size, shots } = readOptions(args)
    const visits = [...(await topics()), ...EXTRAS].filter(({ name }) => only.some((start) => name.startsWith(start)))
    if (visits.length === 0) throw new SetupError(`--only: no topic begins with “${only.join()}”`)
    const page = await servePage()
    const browsers: [string, Browser][] = []
    let agrees = true
    try {
      browsers.push(['chromium', await openChromium(size)])
      for (const [name, open] of names) browsers.push([name, await open(size, sandbox)])
      for (const visit of visits) {
        const problems = await compare(visit, browsers, page.url, shots)
        console.log(`${visit.name}: ${problems.length === 0 ? 'same' : ['DIFFERS', ...problems].join('\n  ')}`)
        agrees &&= problems.length === 0
      }
    } finally {
      await Promise.all([...browsers.map(([, browser]) => browser.close()), page.close()])
    }
    return agrees
  },
}

function readOptions(args: readonly string[]) {
  const text = { type: 'string' } as const
  const { values } = parseArgs({ args: [...args], options: { browser: text, only: text, size: text, shots: text } })
  const { browser, only = '', size = '1440x900', shots } = values
  const names = Object.entries(OTHERS).filter(([name]) => name === (browser ?? name))
  if (names.length === 0) throw new SetupError(`--browser: expected firefox or webkit, found “${browser}”`)
  const [, width, height] = /^(\d{3,4})x(\d{3,4})$/.exec(size) ?? []
  if (width === undefined) throw new SetupError(`--size: expected a size such as 1440x900, found “${size}”`)
  if (shots !== undefined) mkdirSync(shots, { recursive: true })
  return { names, only: only.split(','), size: { width: Number(width), height: Number(height) }, shots }
}

async function topics(): Promise<Visit[]> {
  const labs = await Promise.all(labsOnPage.map(async (id) => ({ id, lab: await labsOnDisk()[id]?.() })))
  return labs.flatMap(({ id, lab }): Visit[] => {
    const scenarios = (lab?.topics ?? []).map(({ opening }) => `${id}/${opening}`)
    if (scenarios.length === 0) return [{ name: id, query: `lab=${id}`, scenario: null }]
    return scenarios.map((scenario) => ({ name: scenario, query: `scenario=${scenario}`, scenario }))
  })
}

/** The first browser is the reference. Returns the problems of all. */
async function compare(visit: Visit, browsers: [string, Browser][], url: string, shots?: string): Promise<string[]> {
  const problems: string[] = []
  let expected: Result | undefined
  for (const [name, browser] of browsers) {
    const shot = shots && join(shots, `${visit.name.replace('/', '-')}-${name}`)
    const found = await browser
      .visit(`${url}?${visit.query}`)
      .then(() => play(browser, visit, expected, shot))
      .catch(String)
    if (typeof found === 'string') return [...problems, `${name}: ${found}`]
    expected ??= found
    const { fingerprint, sizes } = expected
    const own = [
      ...found.errors,
      ...(visit.still ? [visit.still] : ['stage', 'caption', 'dock'])
        .filter((part) => !found.sizes['start']?.[part])
        .map((part) => `no ${part}`),
      ...(found.fingerprint === fingerprint ? [] : [`fingerprint ${found.fingerprint}, expected ${fingerprint}`]),
      ...Object.entries(sizes).flatMap(([step, parts]) =>
        differences(found.sizes[step] ?? {}, parts).map((text) => `${step}: ${text}`),
      ),
    ]
    problems.push(...own.map((text) => `${name}: ${text}`))
  }
  return problems
}

async function play(browser: Browser, visit: Visit, expected: Result | undefined, shot?: string): Promise<Result> {
  const sizes: Result['sizes'] = {}
  const look = async (step: string): Promise<void> => {
    sizes[step] = await settledSizes(browser, expected?.sizes[step])
    if (shot) await browser.screenshot(`${shot}-${step}.png`)
  }
  await call(browser, begin, visit.scenario)
  await look('start')
  if (visit.still) return { fingerprint: '', sizes, errors: await call(browser, takeErrors) }
  const menuMs = await call(browser, openMessageMenu)
  if (menuMs !== null) {
    await look('menu')
    await call(browser, press, 'Drop', PARTS['message menu'])
  }
  const fingerprint = await call(browser, crashAndRun, (menuMs ?? 0) + 100)
  if (visit.button !== undefined) await call(browser, press, visit.button)
  await look('end')
  return { fingerprint, sizes, errors: await call(browser, takeErrors) }
}

/** Parts load late. Waits until the sizes are as expected or, for the reference, until they stand still. */
async function settledSizes(browser: Browser, expected: Sizes | undefined): Promise<Sizes> {
  const end = performance.now() + SETTLE_MS
  for (let before: Sizes | undefined; ;) {
    await sleep(expected === undefined ? 500 : 200)
    const sizes = await call(browser, measure, PARTS)
    const isDone = expected === undefined ? isDeepStrictEqual(sizes, before) : differences(sizes, expected).length === 0
    if (isDone || performance.now() > end) return sizes
    before = sizes
  }
}

function differences(found: Sizes, expected: Sizes): string[] {
  const isNear = (a = Number.NaN, b = Number.NaN) => Math.abs(a - b) <= Math.max(TOLERANCE.pixels, TOLERANCE.share * b)
  const textOf = (size?: readonly number[]) => size?.join(' × ') ?? 'missing'
  return Object.keys({ ...expected, ...found })
    .filter((part) => ![0, 1].every((i) => isNear(found[part]?.[i], expected[part]?.[i])))
    .map((part) => `${part} is ${textOf(found[part])}, expected ${textOf(expected[part])}`)
}

/** tsx wraps named functions in a call of `__name`, which the page lacks. */
async function call<A extends unknown[], R>(browser: Browser, run: (...args: A) => R, ...args: A): Promise<Awaited<R>> {
  return (await browser.evaluate(`((__name) => (${String(run)})(...${JSON.stringify(args)}))((f) => f)`)) as Awaited<R>
}
