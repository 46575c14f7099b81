import { CHECK_EVERY } from '../../protocol/callers/balancer.ts'
import { processAt } from '../../protocol/rules.ts'
import type { DiscoveryView } from '../../view-model/view-types.ts'
import { timeText } from '../../view-model/words.ts'

/** The settings that decide how long a dead address is used. */
export function rulesOf({ lookup, delays, fall }: DiscoveryView): string[] {
  const checks = `Agents check every ${timeText(delays.checkInterval)}`
  return {
    hardcoded: [],
    configured: [checks, `File rewritten every ${timeText(delays.fileEvery)}`],
    dns: [checks, `New answers last ${timeText(delays.dnsTtl)}`],
    watch: [checks],
    balancer: [`Check every ${timeText(CHECK_EVERY)}`, `Drop after ${fall} failures in a row`],
  }[lookup]
}

/** For each address, the fate of a request that starts there and is retried once. The longest wording is first. */
export const triesOf = (list: readonly { address: string; stale: boolean }[]) =>
  list.map((first, i) => {
    const next = list[(i + 1) % list.length] ?? first
    const a = processAt(first.address)
    const b = processAt(next.address)
    if (!first.stale) return { text: [`${a} answers`, `${a} ✓`], tone: 'ok' }
    return next.stale
      ? { text: [`${a} refuses → ${b} refuses`, `${a} ✕ → ${b} ✕`], tone: 'bad' }
      : { text: [`${a} refuses → ${b} answers`, `${a} ✕ → ${b} ✓`], tone: 'warn' }
  })
