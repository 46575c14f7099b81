import { useState } from 'react'
import { Tool } from '../../../ui/Tool.tsx'
import { willOpen } from '../../core/open/pending.ts'
import { makingOf } from '../../core/mode.ts'
import { useStore } from '../../core/store.ts'
import { usePacked } from '../../frame/controls/use-packed.ts'
import { Exports } from '../../share/exports/Exports.tsx'
import { subjectOf } from '../../share/slides/subject.ts'
import { ActionList, REPLAYING } from '../../teach/maker/played/ActionList.tsx'
import { listActions, useActionList } from '../../teach/maker/played/action-list.ts'
import { DraftExports } from '../../teach/maker/played/DraftExports.tsx'
import { isPlayedByHand } from '../../teach/maker/played/played-draft.ts'
import { presentList } from '../../teach/maker/played/present-list.ts'
import { htmlSubject } from './html-subject.ts'

/** Exports the editor's draft, or the user's actions, or the story or lesson, or else the moment that `address` opens. */
export function TalkPart({ address }: { address: string }) {
  const [state] = useState(useStore.getState)
  if (makingOf(state) === 'edit') return <EditedPart />
  if (!state.scenario?.steps.length && isPlayedByHand(state)) return <PlayedPart />
  return <Exports html={htmlSubject(address)} slides={subjectOf(state)} />
}

function PlayedPart() {
  const listed = usePacked(listActions)
  const { draft, isReplaying } = useActionList()
  if (listed === null || listed === 'failed') return <p className="dim">Replaying your actions…</p>
  if (!listed.ok) return <p className="share-caution">Your actions cannot be listed. {listed.error}.</p>
  const shown = draft ?? listed.value
  const disabled = isReplaying ? REPLAYING : null
  const present = (
    <Tool title="Play this list in full screen" disabled={disabled} onClick={() => willOpen(presentList(shown))}>
      Present
    </Tool>
  )
  return (
    <DraftExports heading="Your actions" draft={shown} disabled={disabled} first={present}>
      <ActionList draft={shown} />
    </DraftExports>
  )
}

const draftOnScreen = async () => await (await import('../../teach/maker/maker-controller.ts')).draftOnScreen()

function EditedPart() {
  const draft = usePacked(draftOnScreen)
  if (draft === null || draft === 'failed') return null
  return draft.ok ? <DraftExports draft={draft.value} /> : <p className="share-caution">{draft.error}</p>
}
