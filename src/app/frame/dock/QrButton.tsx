import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { QuietButton } from '../../../ui/controls/buttons.tsx'

export const QrButton = () => (
  <Tool
    className="button quiet dock-qr"
    label="QR code"
    title="A QR code of this moment, for the audience’s phones. They need a hosted copy (Q)"
    onClick={() => actions.setPresenting('qr')}
  >
    QR
  </Tool>
)

/** The last buttons of the dock while presenting. */
export const TalkButtons = () => (
  <>
    <QrButton />
    <QuietButton className="dock-end" title="End the presentation (Esc)" onClick={() => actions.setPresenting(null)}>
      End
    </QuietButton>
  </>
)
