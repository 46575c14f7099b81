import { useEffect } from 'react'
import { hasSites } from '../../../../kit/index.ts'
import { type LabProps, onDemand, useInputs, usePicture } from '../../../../ui/index.ts'
import { pictureOf } from '../../view-model/pictures.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { hover } from '../selection.ts'
import './ring-stage.css'

const PICTURES = {
  ring: onDemand(async () => (await import('../picture/RingPicture.tsx')).RingPicture),
  stalls: onDemand(async () => (await import('../circle/Stalls.tsx')).Stalls),
  copies: onDemand(async () => (await import('../copies/Copies.tsx')).Copies),
  shards: onDemand(async () => (await import('../shards/Shards.tsx')).Shards),
  sites: onDemand(async () => (await import('../sites/SitesPicture.tsx')).SitesPicture),
  trees: onDemand(async () => (await import('../trees/TreesStage.tsx')).TreesStage),
}
const MoveForm = onDemand(async () => (await import('./MoveForm.tsx')).MoveForm)

/** The café belongs to scenarios. Free play on a ring has one picture for both topics. */
function drawingOf({ view, world, guide }: LabProps<RingLabView>, chosen: string | undefined): keyof typeof PICTURES {
  if (hasSites(world)) return 'sites'
  const picture = pictureOf(view, chosen)
  if (picture === 'copies') return guide === undefined && view.circle !== null ? 'ring' : picture
  if (picture !== 'ring') return picture
  return view.circle === null ? 'stalls' : 'ring'
}

/** The picture that the lesson or the topic has chosen. */
export function RingStage(props: LabProps<RingLabView>) {
  const chosen = useInputs((inputs) => inputs['picture'])
  const moving = useInputs((inputs) => inputs['moving'])
  const named = usePicture() ?? chosen
  // The selection lives outside React, and must not outlast the lab.
  useEffect(() => () => hover(null), [])
  const Picture = PICTURES[drawingOf(props, named)]
  return (
    <div className="ring-stage" data-picture={pictureOf(props.view, named)}>
      <Picture {...props} />
      {moving !== undefined && <MoveForm key={moving} {...props} id={moving} />}
    </div>
  )
}
