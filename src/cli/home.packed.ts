import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Home } from './home.ts'

/** All of the package's Node files are in one folder, beside the built page. */
const here = import.meta.dirname
const program = (name: string): URL => pathToFileURL(join(here, name))

export const home: Home = {
  call: 'npx netsplit',
  openPage: 'npx netsplit serve',
  labs: join(here, '../src/labs'),
  comparisons: join(here, '../src/comparisons'),
  manifest: join(here, '../package.json'),
  page: join(here, '../dist'),
  programs: {
    hunt: program('hunt-worker.js'),
    check: program('check-worker.js'),
    grade: program('grade-worker.js'),
    survey: program('survey-worker.js'),
    figures: program('figures-worker.js'),
    bench: program('bench.js'),
  },
}
