import { ms } from '../../../kit/index.ts'
import type { SettingEffect } from '../../../kit/testing/setting-effects.ts'
import type { Chain } from '../types.ts'

/** Several payments, a replaced one, two blocks at once, and backdated blocks across a window. */
const busy = (topic: Chain['config']['topic']) => ({
  setup: { config: { topic, window: 4, hashrate: 10, spacing: '2s' } },
  script: [
    { at: '1ms', do: [{ pay: '1 coin' }, { pay: '2 coins' }, { pay: '3 coins' }] },
    { at: '1s', do: { takeBack: 'c1' } },
    { at: '3s', do: [{ fire: 'n1 mine' }, { fire: 'n2 mine' }] },
    { at: '30s', do: [{ strategy: 'n3 warp' }, ...Array.from({ length: 8 }, () => ({ fire: 'n3 mine' }))] },
  ],
  until: '32s',
})

export const effects: SettingEffect<Chain>[] = (['work', 'forks', 'attacks'] as const).map((topic) => ({
  run: busy(topic),
  change: {
    blockSize: 1,
    power: 60,
    powers: 'n1 60',
    tieBreak: 'random',
    replaceByFee: false,
    warpRule: true,
    spacing: ms(5000),
  },
}))
