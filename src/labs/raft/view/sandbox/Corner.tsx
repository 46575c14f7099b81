import { type LabProps, StageControls, useInputs } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { PictureSwitch } from '../stage/PictureSwitch.tsx'
import { rulesOf } from '../stage/rules.ts'
import { gridOf } from './grid.ts'
import type { SandboxLayout } from './layout.ts'

const SETTINGS = ['servers', 'reads']
const UPGRADE_SETTINGS = ['servers', 'format']

/** The settings, on the right pier or in the last lines. The read mode and *Large logs* appear once they matter. */
export function Corner(props: Pick<LabProps<RaftView>, 'view' | 'world' | 'guide'> & { layout: SandboxLayout }) {
  const { view, world, guide, layout } = props
  const { parts, bands, sizes } = layout
  const [, pier] = sizes.piers
  const isUpgrading = view.versions.length > 0
  const hasSwitched = useInputs((inputs) => inputs['picture'] !== undefined)
  const isOverflowing = view.lastIndex > gridOf(layout, view.lastIndex).most
  // A story shows a control only if it has named it.
  const showsReads = view.hasRead || view.settings.readMode !== 'log' || guide === 'beats'
  const isRoomy = bands.rules === 'controls'
  return (
    <div
      className="raft-corner"
      data-pier={pier && (pier.width < 140 ? 'slim' : isRoomy ? 'roomy' : 'low')}
      data-unread={!showsReads || undefined}
      data-upgrading={isUpgrading || undefined}
      style={pier && { top: pier.y, width: pier.width, height: sizes.below }}
    >
      <StageControls ids={isUpgrading ? UPGRADE_SETTINGS : SETTINGS} direction={pier ? 'column' : 'row'} />
      {isRoomy && parts.rules && <Rules {...{ view, world }} />}
      {!pier && !parts.rules && <span className="raft-rules">Logs, then applied data. Dashed: not sure yet.</span>}
      {(isOverflowing || hasSwitched) && <PictureSwitch isRows={false} />}
    </div>
  )
}

function Rules({ view, world }: Pick<LabProps<RaftView>, 'view' | 'world'>) {
  const unusual = rulesOf(view, world).filter(({ isUsual }) => !isUsual)
  return (
    <div className="raft-rules" data-stage-part="settings">
      {unusual.map(({ name, value, isRisky }) => (
        <p key={name} data-setting={name} data-risky={isRisky || undefined}>
          {isRisky && '⚠\uFE0E '}
          {name}
          {name === 'With' ? '' : ':'} <b>{value}</b>
        </p>
      ))}
    </div>
  )
}
