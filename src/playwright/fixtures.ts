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
import { expectFixtureOptions } from './options.ts'
import { attachRunsIfFailed } from './report.ts'
import { strictPages } from './warnings.ts'

export interface LabOptions {
  /** The query of the page's address, such as `?lab=ring&seed=7`. */
  labQuery: string
  /** Fails a check that had nothing to look at. By default it only prints a warning. */
  labStrict?: boolean
}

export type LabTest = TestType<
  PlaywrightTestArgs & PlaywrightTestOptions & LabOptions & { lab: Lab },
  PlaywrightWorkerArgs & PlaywrightWorkerOptions & { packedPage: string }
>

/**
 * Playwright's `test` with a `lab` fixture: the page, open and paused at its first instant. Uses the project's
 * `baseURL` if set. Otherwise serves this package's page on loopback.
 */
export const test: LabTest = base.extend<LabOptions & { lab: Lab }, { packedPage: string }>({
  labQuery: ['', { option: true }],
  labStrict: [false, { option: true }],
  page: async ({ page, labStrict }, provide, { project }) => {
    expectFixtureOptions('use', project.use)
    if (labStrict === true) strictPages.add(page)
    await provide(page)
    await attachRunsIfFailed(page)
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
    // The parameters of a `baseURL` may be meant for its server.
    await lab.visit(new URL(labQuery, home).href, {
      ignore: labQuery.includes('?') ? [] : [...home.searchParams.keys()],
    })
    await lab.seek(0)
    await provide(lab)
  },
})

const use = test.use.bind(test)
test.use = (options) => {
  expectFixtureOptions('test.use', options)
  use(options)
}
