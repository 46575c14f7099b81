import { Pill, type Sign } from '../../../ui/index.ts'
import { taskColor } from './parts/layout.ts'
import { Bits } from './storm/Checksum.tsx'

const BOX = { x: -15, y: -15, width: 30, height: 30, rx: 6 }

export const legend: readonly Sign[] = [
  {
    sign: <Pill text="door" color={taskColor(2)} />,
    says: 'A word in flight, in the colour of its reducer or count task. With “…”, more pairs travel with it.',
  },
  {
    sign: [0, 1, 2].map((part) => (
      <rect key={part} x={part * 11 - 15} y={7 * part - 15} width={8} height={30 - 7 * part} fill={taskColor(part)} />
    )),
    says: 'MapReduce: a map’s output, with one bar for each reducer.',
  },
  { sign: <rect className="df-lost" {...BOX} />, says: 'Something that is lost.' },
  { sign: <circle className="df-token" data-is="extra" r={13} />, says: 'A word that was counted once too often.' },
  { sign: <circle className="df-token" data-is="missing" r={13} />, says: 'A word that is missing from its count.' },
  {
    sign: <rect {...BOX} fill="var(--orange-soft)" stroke="var(--orange)" strokeWidth={2} />,
    says: 'Spark: a partition, in the colour of the worker that has it. A thick outline means that it was redone.',
  },
  {
    sign: <Bits id={[0x5a3c96e1, 0x1d7b24c8]} x={-20} y={0} step={10} size={8} count={4} color="var(--violet)" />,
    says: 'Storm: the last bits of a 64-bit id or checksum. A full dot is a 1.',
  },
  {
    sign: <rect {...BOX} fill="var(--green)" />,
    says: 'Lambda: a line that only the speed view covers. The batch view’s lines are blue.',
  },
]
