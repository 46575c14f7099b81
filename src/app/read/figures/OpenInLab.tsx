import type { AnyLab } from '../../../features/definition/definition.ts'
import { IconButton } from '../../../ui/controls/buttons.tsx'
import { type Opened, openInLab } from './open-in-lab.ts'

export const OpenInLab = ({ lab, ...opened }: Opened & { lab: AnyLab }) => (
  <IconButton
    icon="flask"
    className="quiet open-in-lab"
    label="Open this moment in the lab"
    onClick={() => openInLab(lab, opened)}
  />
)
