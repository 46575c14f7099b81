import type { ProcessId } from '../../../kit/index.ts'
import type { LabProps } from '../../../ui/index.ts'
import type { Subject } from '../view-model/subject.ts'
import type { GossipView, Inquiry } from '../view-model/view-types.ts'
import type { GossipLayout } from './stage/layout.ts'

export interface PictureProps extends LabProps<GossipView> {
  /** The name that a beat or the user has asked for. */
  picture: string | undefined
  /** Follows the probe of the selected server. */
  onFollow(): void
}

/** What the parts of the cluster's picture share. */
export interface PartProps extends PictureProps {
  layout: GossipLayout
  /** A story or a scenario plays, so the stage has no settings. */
  isCalm: boolean
  hasClients: boolean
  hidesArrows?: boolean
  pointed: ProcessId | null
  subject: Subject
  /** The probe that is drawn. */
  inquiry: Inquiry | null
}
