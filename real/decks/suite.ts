import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, symlinkSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { type Browser, chromium, type Page } from '@playwright/test'
import { preview } from 'vite'
import { findChromium } from '../../scripts/check/browser.mjs'
import { freePort, LOOPBACK, SetupError, type Suite } from '../suite.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

/** Each tool, as docs/EMBED.md runs it. `lab` is where the page goes, and `site` is the built deck. */
const TOOLS = {
  slidev: {
    install: 'npm install @slidev/cli @slidev/theme-default in a folder, and put its node_modules/.bin on the PATH',
    args: ['build'],
    lab: 'public/netsplit',
    site: 'dist',
  },
  marp: {
    install: 'npm install --global @marp-team/marp-cli',
    args: ['--html', '--no-stdin', 'slides.md', '-o', 'index.html'],
    lab: 'netsplit',
    site: '.',
  },
  quarto: {
    install: 'conda install -c conda-forge quarto, and activate that environment',
    args: ['render', 'slides.qmd', '-o', 'index.html'],
    lab: 'netsplit',
    site: '.',
  },
}
type Tool = keyof typeof TOOLS

/** The keys from the title slide on, and the lab's step after each. */
const WALK = [
  ['ArrowRight', 1],
  ['ArrowRight', 2],
  ['ArrowRight', 3],
  ['ArrowRight', 4],
  ['ArrowLeft', 3],
] as const

/** Then a clicker's keys, each after a click has put the focus in the lab. */
const CLICKER = [
  ['PageDown', 4],
  ['PageUp', 3],
] as const

/** Builds each example deck with its real tool, and steps through it in Chromium. */
export const suite: Suite = {
  async run({ folder }, args) {
    const { values } = parseArgs({ args: [...args], options: { only: { type: 'string' }, shots: { type: 'string' } } })
    const tools = (Object.keys(TOOLS) as Tool[]).filter((tool) => values.only?.split(',').includes(tool) ?? true)
    if (tools.length === 0) throw new SetupError(`--only: expected slidev, marp or quarto, found “${values.only}”`)
    if (!existsSync(join(ROOT, 'dist/index.html'))) throw new SetupError('expected the built page; run npm run build')
    const sites = tools.map((tool) => ({ tool, site: build(tool, join(folder, tool)) }))
    const found = await findChromium()
    const browser = await chromium.launch({
      ...(found !== undefined && { executablePath: found }),
      args: ['--disable-gpu'],
    })
    let passes = true
    try {
      for (const { tool, site } of sites) passes = (await stepsThrough(browser, tool, site, values.shots)) && passes
    } finally {
      await browser.close()
    }
    return passes
  },
}

function build(tool: Tool, deck: string): string {
  const { install, args, lab, site } = TOOLS[tool]
  const bin = process.env['PATH']?.split(delimiter).find((place) => existsSync(join(place, tool)))
  if (bin === undefined) throw new SetupError(`expected ${tool} on the PATH; run ${install}`)
  cpSync(join(ROOT, 'examples', tool), deck, { recursive: true })
  cpSync(join(ROOT, 'dist'), join(deck, lab), { recursive: true, filter: (file) => !file.endsWith('.map') })
  // Slidev finds its theme among the deck's own packages.
  if (tool === 'slidev') symlinkSync(dirname(bin), join(deck, 'node_modules'))
  const { status, stdout, stderr } = spawnSync(join(bin, tool), args, { cwd: deck, encoding: 'utf8' })
  if (status !== 0) throw new SetupError(`${tool} failed:\n${stdout}${stderr}`)
  return join(deck, site)
}

async function stepsThrough(browser: Browser, tool: Tool, site: string, shots: string | undefined): Promise<boolean> {
  const place = { host: LOOPBACK, port: await freePort() }
  const server = await preview({ configFile: false, root: dirname(site), build: { outDir: site }, preview: place })
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
  // Themes name fonts and icons on other hosts, which the test does without.
  await page.route(
    ({ hostname }) => hostname !== LOOPBACK,
    (route) => route.abort(),
  )
  try {
    await page.goto(`http://${LOOPBACK}:${place.port}/`)
    await page.getByRole('heading', { name: 'What happens when a leader crashes?' }).first().waitFor()
    for (const [key, step] of WALK) {
      await page.keyboard.press(key)
      await reaches(page, step)
      if (shots !== undefined) await page.screenshot({ path: join(shots, `${tool}-${step}.png`) })
    }
    for (const [key, step] of CLICKER) {
      await page.mouse.click(640, 360)
      await page.keyboard.press(key)
      await reaches(page, step)
    }
    if (tool !== 'quarto') await leavesAndReturns(page)
    console.log(`${tool}: the lab on screen followed the keys in both directions`)
    return true
  } catch (error) {
    console.error(`${tool}: ${String(error)}`)
    return false
  } finally {
    await page.close()
    await server.close()
  }
}

/** From step 3 of a lab with `clicker`: out at its end, back in at its last step, and out at its start. */
async function leavesAndReturns(page: Page): Promise<void> {
  const walk = async (key: string, steps: readonly number[]): Promise<void> => {
    for (const step of steps) {
      await page.keyboard.press(key)
      await reaches(page, step)
    }
    // A click before the outcome would only skip to it.
    await page.waitForFunction(`!${STATE}.arriving`, null, { timeout: 60_000 })
    await page.mouse.click(640, 360)
    await page.keyboard.press(key)
  }
  await walk('PageDown', [4, 5, 6])
  await page.waitForURL(/#\/?3$/)
  // The lab has not loaded yet when the speaker comes backwards.
  await page.reload()
  await page.getByRole('heading', { name: 'What was committed survives' }).first().waitFor()
  await walk('PageUp', [6, 5, 4, 3, 2, 1])
  await page.waitForURL(/#\/?1$/)
}

/** The state of the lab in the middle of the window. */
const STATE = "document.elementFromPoint(640, 360)?.closest('netsplit-lab')?.state"

/** Waits until the lab reports this step, with its five servers. */
async function reaches(page: Page, step: number): Promise<void> {
  const isThere = `${STATE}?.step === ${step} && ${STATE}.processes.some(({ id }) => id === 'n5')`
  await page.waitForFunction(isThere, null, { timeout: 15_000 }).catch(async () => {
    throw new Error(`expected step ${step}, found ${JSON.stringify(await page.evaluate(`${STATE}?.step`))}`)
  })
}
