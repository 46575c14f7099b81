import { formatInstant } from '../../../base/units.ts'
import { ImagePart } from '../../share/sharing/ImagePart.tsx'
import { STAGE } from '../../share/image-export/subjects.ts'
import { fileName } from '../../frame/controls/save.ts'
import { VideoPart } from '../../share/video/VideoPart.tsx'
import { useState } from 'react'
import { type SidesPlan, useSides } from '../../compare/sides/sides-state.ts'
import { LessonLink } from '../../teach/maker/LessonLink.tsx'
import { CompareShare } from '../../compare/CompareShare.tsx'
import { willOpen } from '../../core/open/pending.ts'
import { Exports } from '../../share/exports/Exports.tsx'
import { sidesSubject } from './html-subject.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import '../../share/sharing/share-dialog.css'

const edit = async () => (await import('../../teach/maker/beats/beats-controller.ts')).editBeats()

/** *Share*, while the page shows a comparison. */
export function SidesShare() {
  const plan = useSides((s) => s.plan)
  if (plan === null) return null
  const first = plan.id === '' && plan.source && plan.playback.stops === 'steps' && <LessonLink file={plan.source} />
  return (
    <CompareShare first={first}>
      {plan.source !== undefined && plan.challenge === null && (
        <Button className="small" onClick={() => willOpen(edit())}>
          {plan.id === '' ? 'Edit this lesson' : 'Edit a copy'}
        </Button>
      )}
      <SidesExports plan={plan} />
    </CompareShare>
  )
}

/** Saves both clusters as slides, a video or a picture. */
function SidesExports({ plan }: { plan: SidesPlan }) {
  // Filming moves both clusters, so the moment is the one at which Share was opened.
  const [{ sides, until, left }] = useState(useSides.getState)
  const at = sides?.[0].frame?.moment.at ?? 0
  const name = (extension: string) => fileName([plan.title, formatInstant(at)], extension)
  return (
    <div className="sides-exports">
      <Exports html={sidesSubject(left?.plan ?? plan)} slides={left?.plan ?? plan} />
      <VideoPart {...{ at, until, name }} />
      <ImagePart subjects={[STAGE]} title={plan.title} {...{ at, name }} />
    </div>
  )
}
