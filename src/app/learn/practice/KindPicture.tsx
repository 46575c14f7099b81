import { useCallback } from 'react'
import { drawFigure } from '../../../practice/picture/draw.ts'
import { WIDE } from '../../../practice/picture/shapes.ts'
import { type Kind, questionOf } from '../../../practice/question.ts'
import { useLate } from '../../../ui/later.ts'
import { FigureSvg } from './FigureSvg.tsx'

/** The picture of an easy question, for a kind's card. */
export function KindPicture({ kind }: { kind: Kind }) {
  const load = useCallback(() => questionOf(kind, { difficulty: 'easy', questionVersion: 1, seed: 2 }), [kind])
  const sample = useLate(load, true)
  const panels = sample?.figure.slice(0, 1) ?? []
  const width = panels[0]?.type === 'diagram' ? WIDE : 400
  return <FigureSvg {...drawFigure(panels, width)} width={width} />
}
