import { Camera, hueColor, Pill, type Sign } from '../../../ui/index.ts'
import { MARKER_HUE } from '../narration/labels.ts'
import { Coin } from './bank/Coins.tsx'
import { Snail } from './SlowLink.tsx'

export const legend: readonly Sign[] = [
  { sign: <Pill text="Hi" color={hueColor(4)} />, says: 'A chat message, in the colour of its author.' },
  {
    sign: <Pill text="Hi" color="var(--dim)" hollow />,
    says: 'A message that is not delivered yet. It waits below the chat.',
  },
  {
    sign: <Pill text="again" color={hueColor(4)} hollow />,
    says: 'A message that is sent again. Acknowledgements are mostly not drawn.',
  },
  { sign: <Snail x={0} y={8} />, says: 'A slow link. A server’s menu slows its links down.' },
  { sign: <Coin amount={10} />, says: 'A payment.' },
  { sign: <Camera x={0} y={0} />, says: 'This server has recorded its balance for the latest snapshot.' },
  {
    sign: <path d="M-24 0h48" stroke={hueColor(MARKER_HUE)} strokeWidth={12} strokeLinecap="round" opacity={0.4} />,
    says: 'A link that is recorded until its marker arrives.',
  },
]
