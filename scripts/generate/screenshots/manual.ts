import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { DESK, open } from '../../../bench/page/browser.ts'
import { saveWebp, toStop } from './capture.ts'

interface Picture {
  name: string
  scenario: string
  /** More of the address. */
  query?: string
  /** Whether the scenario pauses at its key moment. */
  pauses?: false
  /** Half size, for the README's table. */
  isSmall?: true
}

/** The pictures of the README and the guide. */
export const MANUAL_PICTURES: readonly Picture[] = [
  { name: 'course', scenario: 'raft/log-repair', query: '&step=5', pauses: false },
  { name: 'guide-stage', scenario: 'raft/intro' },
  { name: 'guide-inspect', scenario: 'raft/intro', query: '&tools=all' },
  { name: 'guide-lesson', scenario: 'raft/elections', query: '&step=2', pauses: false },
  { name: 'gossip', scenario: 'gossip/intro', query: '&step=3', pauses: false, isSmall: true },
  { name: 'ring', scenario: 'ring/intro', query: '&step=99', pauses: false, isSmall: true },
]

const SETTLE_MS = 1_500

export async function takeForManual(
  page: Page,
  { name, scenario, query = '', pauses, isSmall }: Picture,
): Promise<void> {
  await open(page, `?scenario=${scenario}${query}`)
  if (pauses !== false) await toStop(page)
  await page.waitForTimeout(SETTLE_MS)
  const clip = { x: 0, y: 0, ...DESK.viewport, scale: isSmall === true ? 0.6 : 1 }
  await saveWebp(page, join(import.meta.dirname, `../../../docs/images/${name}.webp`), clip, 85)
}
