import { type LabProps, StageControls, useIsOnStage } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { Options, settingsOf } from '../stage/Options.tsx'
import { PictureSwitch } from '../stage/PictureSwitch.tsx'
import { rulesOf } from '../stage/rules.ts'
import type { SandboxLayout } from './layout.ts'
import { useIsTold, useParts } from './parts.ts'

/** The settings and the way to the circle: on the right pier, or between the clients. The read mode appears once it matters. */
export function Corner(props: LabProps<RaftView> & { layout: SandboxLayout }) {
  const { view, world, guide, layout } = props
  const { parts, bands, sizes } = layout
  const { picture } = useParts(props)
  const [, pier] = sizes.piers
  // A story shows a control only if it has named it, and never folds it away.
  const isLed = guide === 'beats'
  const showsReads = view.hasRead || view.settings.readMode !== 'log' || isLed
  const isRoomy = bands.rules === 'controls'
  const ids = settingsOf(view)
  const hasSettings = useIsOnStage(ids)
  const isCalm = useIsTold(props) && !hasSettings
  const open = isRoomy ? ids.length : pier ? 1 : 0
  return (
    <div
      className="raft-tools raft-corner"
      data-pier={pier && (pier.width < 140 ? 'slim' : 'wide')}
      data-tight={(pier && pier.width < 152) || undefined}
      data-unread={(isRoomy && !showsReads) || undefined}
      data-upgrading={view.versions.length > 0 || undefined}
      style={pier && { top: pier.y, width: pier.width, height: sizes.below }}
    >
      <div className="raft-tools raft-settings" data-picture="none">
        <StageControls ids={ids.slice(0, open)} direction="column" />
      </div>
      {!isLed && !isCalm && <Options ids={ids.slice(open)} />}
      {isRoomy && parts.rules && <Rules {...{ view, world }} />}
      {!pier && parts.clients && picture === 'logs' && <span className="raft-hint">Dashed: not sure yet</span>}
      {!isCalm && <PictureSwitch to="circle" />}
    </div>
  )
}

function Rules({ view, world }: Pick<LabProps<RaftView>, 'view' | 'world'>) {
  return (
    <div className="raft-rules" data-stage-part="settings">
      {rulesOf(view, world).map(({ name, value, isRisky }) => (
        <p key={name} data-setting={name} data-risky={isRisky || undefined}>
          {isRisky && '⚠\uFE0E '}
          {name}
          {name === 'With' ? '' : ':'} <b>{value}</b>
        </p>
      ))}
    </div>
  )
}
