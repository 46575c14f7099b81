import { whoAll } from '../../../../kit/index.ts'
import { Facts, type LabProps, Section } from '../../../../ui/index.ts'
import type { ConfigurationView, RaftView, ServerView } from '../../view-model/view-types.ts'
import { ChangeForm } from './ChangeForm.tsx'

/** Shows a server's configuration and the form for changing it. */
export function Configuration(props: LabProps<RaftView> & { server: ServerView }) {
  const { configuration } = props.server
  return (
    <Section title="Configuration" label="Configuration">
      {configuration === null ? (
        <p className="raft-note">It is down. When it restarts, it takes the configuration from its log.</p>
      ) : configuration.voters.length === 0 ? (
        <p className="raft-note">It is a newcomer, and knows no configuration until a leader sends it the log.</p>
      ) : (
        <Sets {...configuration} />
      )}
      <ChangeForm {...props} />
    </Section>
  )
}

function Sets({ voters, outgoing, learners, learnersNext, index, committed, autoLeave }: ConfigurationView) {
  const joint = outgoing.length > 0
  const sets = Object.entries({
    'old voters': outgoing,
    [joint ? 'new voters' : 'voters']: voters,
    learners,
    'learners to be': learnersNext,
  })
  return (
    <>
      <Facts facts={sets.filter(([, ids]) => ids[0]).map(([name, ids]) => [name, whoAll(ids).join(', ')])} />
      <p className="raft-note">
        {index === 0
          ? 'The cluster began with it.'
          : `Entry ${index}, ${committed ? 'committed' : 'not committed yet'}.`}
        {joint &&
          ` Joint: elections and commits need a majority of each set. ${autoLeave ? 'The leader leaves it by itself once it is committed.' : 'It stays until the leader is asked to leave it.'}`}
      </p>
    </>
  )
}
