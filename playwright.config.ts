import { existsSync } from 'node:fs'
import { defineConfig, devices } from '@playwright/test'
import type { PerTest } from './e2e/support/shared-context.ts'
import { findChromium, FIREFOX } from './scripts/check/browser.mjs'
import type { LabOptions } from './src/playwright/index.ts'

const browser = await findChromium()
if (process.argv.includes('--project=firefox')) {
  if (!existsSync(FIREFOX)) throw new Error(`Firefox is not at ${FIREFOX}. Install it, or set FIREFOX_PATH.`)
  // Workers read this file again, with the environment but without the arguments.
  process.env['FIREFOX_PATH'] = FIREFOX
}
/** Only when it is asked for (`npm run test:firefox`): the same tests once more would double the time of the check. */
const firefox = process.env['FIREFOX_PATH'] ?? ''
const port = Number(process.env['PORT'] ?? 4173)
/** No test reads the window's pixels. Without memory for them, Chromium does all else as usual in two thirds of the time. */
const isBlank = process.env['BLANK'] === '1'
/** While one works on a test, a failure should not take minutes. */
const isImpatient = process.env['QUICK_FAIL'] === '1'
/**
 * Chromium then reuses the scripts that an earlier page compiled, which saves a fifth of each load. The flag replaces
 * Playwright's own, so the second line repeats those of its features that concern a page.
 */
const REUSE_SCRIPTS = `--disable-features=${[
  'ScriptStreaming,BackgroundResourceFetch,LocalCompileHints,ConsumeCodeCacheOffThread',
  'AvoidUnnecessaryBeforeUnloadCheckSync,HttpsUpgrades,PaintHolding,ThirdPartyStoragePartitioning',
].join()}`

const chromium = {
  ...devices['Desktop Chrome'],
  viewport: { width: 1440, height: 900 },
  launchOptions: {
    ...(browser !== undefined && { executablePath: browser }),
    args: [
      '--disable-gpu',
      '--disable-quic',
      '--process-per-site',
      ...(isBlank ? ['--force-gpu-mem-available-mb=0', REUSE_SCRIPTS] : []),
    ],
  },
}

/**
 * Each of these files runs its tests in order on one loaded page. Tests of addresses, storage and loading need a new
 * page, and so do those of a tool with a store of its own.
 */
const ON_ONE_PAGE = [
  'access/{access,zoom}',
  'labs/{every-lab,gossip,logs,membership,raft,ring}',
  'page/{branches,first-minute,flights,help,names,paused-script,settings,size,switch-lab,time,why}',
  'sandbox/{fault-tags,pace,phone,raft-pictures}',
  'teaching/{calculators,consistent-cuts,lessons,wrong-moves}',
].map((files) => `${files}.spec.ts`)

export default defineConfig<LabOptions & PerTest>({
  testDir: 'e2e',
  build: { external: ['**/dist-node/**'] },
  fullyParallel: true,
  forbidOnly: Boolean(process.env['CI']),
  workers: 2,
  // Limits for a page that hangs, not measures of speed: tests wait for conditions.
  timeout: isImpatient ? 90_000 : 300_000,
  expect: { timeout: isImpatient ? 15_000 : 60_000 },
  reporter: [['list']],
  use: {
    labStrict: true,
    baseURL: `http://localhost:${port}`,
    // A recorder costs half the time of the check again; a failure is recorded when it is asked for (--trace on).
    trace: 'off',
    screenshot: isBlank ? 'off' : 'only-on-failure',
    video: 'off',
    // Keeping the page for offline use is one test's business, and work for every other.
    serviceWorkers: 'block',
  },
  projects: [
    { name: 'chromium', testIgnore: ON_ONE_PAGE, use: chromium },
    {
      name: 'one-page',
      testMatch: ON_ONE_PAGE,
      fullyParallel: false,
      use: { ...chromium, reusesPage: !process.env['LAG'] },
    },
    ...(existsSync(firefox)
      ? [
          {
            name: 'firefox',
            grep: /@firefox/,
            use: {
              ...devices['Desktop Firefox'],
              channel: 'moz-firefox',
              viewport: { width: 1440, height: 900 },
              launchOptions: { executablePath: firefox },
            },
          },
        ]
      : []),
  ],
  webServer: {
    command: `npx vite preview --config e2e/support/preview.config.ts --port ${port} --strictPort`,
    url: `http://localhost:${port}`,
    reuseExistingServer: !process.env['CI'],
  },
})
