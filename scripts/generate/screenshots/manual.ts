import { join } from 'node:path'
import type { Browser } from '@playwright/test'
import { DESK, open, ORIGIN } from '../../../bench/page/browser.ts'
import { saveWebp, toStop } from './capture.ts'
import type { Film } from './film.ts'
import { CRASH_HANDLE, showCrashHandle } from './why.ts'

interface Picture {
  name: string
  scenario: string
  /** More of the address. */
  query?: string
  /** Whether the scenario pauses at its key moment. */
  pauses?: false
}

/** The pictures of the guide. */
export const MANUAL_PICTURES: readonly Picture[] = [
  { name: 'guide-stage', scenario: 'raft/intro' },
  { name: 'guide-inspect', scenario: 'raft/intro', query: '&tools=all' },
  { name: 'guide-lesson', scenario: 'raft/elections', query: '&step=2', pauses: false },
]

const button = (name: string): string => `role=button[name="${name}"]`
const ANSWER = 'dialog a[href="?scenario=raft/leader-crash"]'

/** The README's animations. */
export const FILMS: readonly Film[] = [
  {
    name: 'raft',
    start: '?lab=raft&sandbox',
    script: [
      button('Write'),
      /is committed/,
      'role=button[name=/^Cut between n1, n2 and/]',
      button('Write'),
      /leads term/,
      '[data-tool="heal"]',
      /erased|agree/,
    ],
  },
  { name: 'drag', start: showCrashHandle, script: [{ drag: CRASH_HANDLE, by: [-215, 130] }] },
  {
    name: 'lecture',
    async start(page) {
      await page.goto(`${ORIGIN}/?chapter=raft&present&slide=7`)
      await page.locator('.lecture-slide').waitFor()
    },
    script: [{ clicks: 9 }],
  },
  {
    name: 'ask',
    start: '?lab=raft&sandbox',
    script: [
      { click: 'role=button[name=/^Ask/]', until: 'dialog a' },
      { type: 'what happens when the leader dies?', until: ANSWER },
      { click: ANSWER, until: '.scenario-dock' },
      { click: '.scenario-dock .dock-play', until: '.scenario-related a' },
    ],
  },
  {
    name: 'sites',
    start: '?lab=raft&topic=sites&sandbox',
    stepMs: 25,
    script: [
      button('Write'),
      /is committed/,
      button('Crash Frankfurt'),
      /(wins|leads) term [2-9]/,
      button('Write'),
      /is committed/,
    ],
  },
  {
    name: 'what-if',
    start: '?lab=raft&sandbox',
    script: [
      button('Crash n2'),
      button('Crash n3'),
      button('Write'),
      /is committed/,
      { click: button('What if…'), until: '.what-if-trials[aria-busy="false"]' },
      { click: 'role=button[name=/^With 4 servers/]', until: '.what-if-words button' },
    ],
  },
  {
    name: 'gossip',
    start: '?lab=gossip&sandbox=rounds',
    stepMs: 25,
    script: [button('Write'), /All 15 servers know/],
  },
  {
    name: 'ring',
    start: '?lab=ring&sandbox=market',
    stepMs: 12,
    script: [button('Add a server'), /has joined[^]*dropped/, button('Write'), /is saved/],
  },
]

const SETTLE_MS = 1_500

export async function takeForManual(browser: Browser, { name, scenario, query = '', pauses }: Picture): Promise<void> {
  const page = await browser.newPage({ ...DESK, serviceWorkers: 'block' })
  await open(page, `?scenario=${scenario}${query}`)
  if (pauses !== false) await toStop(page)
  await page.waitForTimeout(SETTLE_MS)
  const clip = { x: 0, y: 0, ...DESK.viewport, scale: 1 }
  await saveWebp(page, join(import.meta.dirname, `../../../docs/images/${name}.webp`), clip, 85)
  await page.close()
}
