import {
  type PlaywrightTestArgs,
  type PlaywrightTestOptions,
  type PlaywrightWorkerArgs,
  type PlaywrightWorkerOptions,
  test as base,
  type TestType,
} from '@playwright/test'
import { servePage } from '../cli/page-server.ts'
import { Lab } from './lab.ts'
import { holdNotes, releaseNotes } from './notes.ts'
import { expectFixtureOptions } from './options.ts'
import { attachRunsIfFailed, checkExpectations } from './report.ts'
import { strictPages } from './warnings.ts'

export interface LabOptions {
  /** The query of the page's address, such as `?lab=ring&seed=7`. */
  labQuery: string
  /** Fails a check that had nothing to look at, and a test whose scenario's `expect` fails. By default both only warn. */
  labStrict?: boolean
}

export type LabTest = TestType<
  PlaywrightTestArgs & PlaywrightTestOptions & LabOptions & { lab: Lab },
  PlaywrightWorkerArgs & PlaywrightWorkerOptions & { packedPage: string }
>

/**
 * Playwright's `test` with a `lab` fixture: the page, open and paused at the start of its run. Uses the project's
 * `baseURL` if set. Otherwise serves this package's page on loopback.
 */
export const test: LabTest = base.extend<LabOptions & { lab: Lab }, { packedPage: string }>({
  labQuery: ['', { option: true }],
  labStrict: [false, { option: true }],
  // Only the default changes: a project's own `screenshot` still counts. Playwright's types lack `option` for an override.
  screenshot: ['only-on-failure', { scope: 'worker', option: true } as { scope: 'worker' }],
  page: async ({ page, labStrict }, provide, { project }) => {
    expectFixtureOptions('use', project.use)
    if (labStrict === true) strictPages.add(page)
    holdNotes(page)
    await provide(page)
    releaseNotes(page)
    await attachRunsIfFailed(page)
    await checkExpectations(page)
  },
  packedPage: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads what a fixture needs from its first parameter.
    async ({}, provide) => {
      const server = await servePage()
      await provide(server.url)
      await server.close()
    },
    { scope: 'worker' },
  ],
  lab: async ({ page, baseURL, packedPage, labQuery }, provide) => {
    const lab = new Lab(page, { servedHere: baseURL === undefined })
    const home = new URL(baseURL ?? packedPage)
    const address = new URL(labQuery, home)
    const isStocked = isMarket(address)
    if (isStocked) address.searchParams.set('paused', '')
    // The parameters of a `baseURL` may be meant for its server.
    await lab.visit(address.href, {
      ignore: labQuery.includes('?') ? [] : [...home.searchParams.keys()],
    })
    await (isStocked ? lab.pause() : lab.seek(0))
    await provide(lab)
  },
})

/** The ring's market begins where the page opens it: after its ten keys were written. Other runs begin at 0. */
const isMarket = ({ searchParams: query, hash }: URL): boolean =>
  query.get('lab') === 'ring' &&
  query.get('sandbox') === 'market' &&
  (query.get('topic') ?? 'hashing') === 'hashing' &&
  !query.has('scenario') &&
  hash === ''

const use = test.use.bind(test)
test.use = (options) => {
  expectFixtureOptions('test.use', options)
  use(options)
}
