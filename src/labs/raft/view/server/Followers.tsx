import { who } from '../../../../kit/index.ts'
import { type Column, DataTable, Section } from '../../../../ui/index.ts'
import type { FollowerView, ServerView } from '../../view-model/view-types.ts'

/** The leader's replication state for each follower. */
export function Followers({ server }: { server: ServerView }) {
  return (
    <Section title={`Followers, as ${who(server.id)} knows them`}>
      <DataTable columns={COLUMNS} rows={server.followers} />
    </Section>
  )
}

const COLUMNS: readonly Column<FollowerView>[] = [
  { cell: ({ id, learner }) => `${who(id)}${learner ? ' (learner)' : ''}` },
  { title: 'matchIndex', cell: ({ matchIndex }) => matchIndex },
  { title: 'nextIndex', cell: ({ nextIndex }) => nextIndex },
  { title: 'progress', cell: progressOf, marks: ({ mode }) => ({ title: MEANING[mode] }) },
]

const MEANING: Readonly<Record<FollowerView['mode'], string>> = {
  probe: 'One message at a time, until it is known where the logs agree',
  replicate: 'Entries go out without waiting for answers, as far as the window allows',
  snapshot: 'No entries until the snapshot has come',
}

function progressOf({ mode, inFlight, sending }: FollowerView): string {
  if (sending !== null) {
    const share = sending.of === 0 ? 100 : Math.floor((100 * sending.done) / sending.of)
    return `snapshot to ${sending.index}, ${share} %`
  }
  return inFlight === 0 ? mode : `${mode}, ${inFlight} in flight`
}
