import { type ComponentProps, createContext, use } from 'react'
import { Label, useScene, useStage } from '../../../../ui/index.ts'

/** The size of labels: larger in the stage's units when the picture is scaled down, so that they stay readable. */
export function useLabelSize(wanted = 1): number {
  const [usual, onScreen] = useScene().room.narrow ? [14, 13.5] : [19, 14]
  return Math.max(usual, Math.ceil((onScreen * wanted) / useStage().scale))
}

export const LabelSize = createContext(14)

/** A label that is never smaller than `LabelSize`. It is bold, or `isDim`. */
export function Words({ isDim, size = 0, ...label }: ComponentProps<typeof Label> & { isDim?: boolean }) {
  const least = use(LabelSize)
  const look = isDim ? { color: 'var(--dim)' } : { weight: 650 }
  return <Label {...look} {...label} size={Math.max(size, least)} least={least} />
}
