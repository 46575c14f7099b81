import type { WorldView } from '../../../../kit/index.ts'
import { Label } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { unusualRules } from '../stage/rules.ts'
import type { SandboxLayout } from './layout.ts'

/** The unusual settings where they do not stand among the controls: on a lesson's pier, or in the last line. */
export function RuleSign({ view, world, layout }: { view: RaftView; world: WorldView; layout: SandboxLayout }) {
  const { width, floor, shelf, below, font, piers } = layout.sizes
  const { texts, color } = unusualRules(view, world)
  const pier = layout.bands.rules === 'pier' ? piers[1] : undefined
  const place = pier
    ? { x: pier.x + pier.width / 2, y: pier.y + 24, width: pier.width - 16, lines: Math.floor((below - 24) / 19) }
    : { x: width / 2, y: floor + shelf + below + 9, width: width - 16 }
  return (
    <g data-stage-part="settings">
      <Label
        text={[texts.join(pier ? '\n' : ' · '), texts[0] ?? '']}
        from="first"
        size={Math.min(15, font)}
        weight={620}
        color={color}
        {...place}
      />
    </g>
  )
}
