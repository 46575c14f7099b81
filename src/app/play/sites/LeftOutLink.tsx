import { Tool } from '../../../ui/Tool.tsx'
import { openManual } from '../../core/pages/open-manual.ts'

/** Opens the manual's list of what the models of etcd and Cassandra leave out. */
export const LeftOutLink = () => (
  <Tool
    className="link-button"
    label="Limits of the model"
    popup="dialog"
    onClick={() => openManual('SURVEY', 'what-the-models-leave-out')}
  >
    Limits
  </Tool>
)
