import { listOf, type ProcessId, who } from '../../../../kit/index.ts'
import { Label, type Speech, StagePart } from '../../../../ui/index.ts'
import type { IslandProps } from './frame.ts'
import { usePetition } from './Petitioner.tsx'
import { mistakes } from '../../checks/mistakes.ts'

/** The height of one of its lines. */
export const FOOTER = 24

const PLAINER: Readonly<Record<string, string>> = {
  plainWrite: 'writes skip Paxos',
  readsDoNotPropose: 'reads ask for no votes',
}

/** Below the picture: the mistakes in force, and on a phone the client's words. */
export function Footer(props: IslandProps & { bottom: number; showsMistakes: boolean }) {
  const { view, frame, bottom, showsMistakes } = props
  const { width, height, style } = frame
  const petition = usePetition(view, props.world)
  const place = { x: width / 2, width: width - 16, size: 15, weight: 640 }
  const names = mistakes.flatMap(({ name, label }) =>
    view.mistakes.includes(label) ? (PLAINER[name] ?? label.toLowerCase()) : [],
  )
  const warning = [`⚠\uFE0E Mistake: ${listOf(names)}`, `⚠\uFE0E ${names.length} mistakes`]
  return (
    <>
      <rect y={height} width={width} height={bottom - height} fill="var(--stone)" />
      {style.petitionIn === 'footer' && view.mode !== 'keys' && petition !== null && (
        <Label {...place} y={height + FOOTER / 2} text={lineOf(petition)} color={petition.color} />
      )}
      {showsMistakes && (
        <StagePart name="mistakes">
          <Label {...place} y={bottom - FOOTER / 2} text={warning} color="var(--warn)" />
        </StagePart>
      )}
    </>
  )
}

function lineOf({ client, title: [title = ''], text: [text], verdict }: Speech & { client: ProcessId }): string[] {
  const named = `${who(client)}: ${title}`
  return [verdict || !text ? named : `${named} (${text})`, named, title]
}
