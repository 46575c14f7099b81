import { actions } from '../../core/actions.ts'
import { openScenario } from '../../core/open/open-scenario.ts'
import type { Kept } from '../../../hunt/task.ts'
import { type Broke, brokenIn, type Hunt, isOver } from './hunt-state.ts'
import { Tool } from '../../../ui/Tool.tsx'
import { willOpen } from '../../core/open/pending.ts'
import { counted } from '../words.ts'
import { panels } from '../../core/panels.ts'

/** Lists each violated property with its smallest scenario. */
export function HuntFindings({ hunt }: { hunt: Hunt }) {
  const broken = brokenIn(hunt)
  return (
    <section className="hunt-findings" aria-label="What broke">
      {hunt.problem !== null && (
        <p role="alert" className="problem">
          The hunt stopped: {hunt.problem}.
        </p>
      )}
      {broken.length === 0 ? <p className="dim">{nothing(hunt)}</p> : <h3>{heading(hunt)}</h3>}
      <ul className="stack plain-list">
        {broken.map((each) => (
          <Finding key={each.monitor} broke={each} hunt={hunt} />
        ))}
      </ul>
      {hunt.undecided > 0 && (
        <p className="dim">In {hunt.undecided.toLocaleString('en')} runs a property could not be decided.</p>
      )}
    </section>
  )
}

function Finding({ broke: { monitor, seeds, first, kept }, hunt }: { broke: Broke; hunt: Hunt }) {
  const open = async () => {
    if (kept === null || (await openScenario(kept.scenario)) !== null) return
    actions.openDialog(null)
    panels.inspect('checks')
  }
  return (
    <li data-monitor={monitor}>
      <h4>{monitor}</h4>
      <span className="dim">{seeds === 1 ? 'on one seed' : `on ${seeds.toLocaleString('en')} seeds`}</span>
      <p>{kept?.text ?? first.text}</p>
      {kept === null ? (
        <p className="dim">
          {isOver(hunt) ? `Seed ${first.seed} was not shrunk.` : `Seed ${first.seed} is being shrunk …`}
        </p>
      ) : (
        <p className="dim">
          Seed {kept.seed}: {shrunkText(kept.commands, 'command')}, {shrunkText(kept.servers, 'server')}.
        </p>
      )}
      {kept?.confirmed === false && <p className="problem">Run by itself, the scenario does not show it.</p>}
      <Tool disabled={kept === null ? 'its commands are being shrunk first' : null} onClick={() => willOpen(open())}>
        Open on the stage
      </Tool>
    </li>
  )
}

/** `4 commands of 12`; `5 servers` where shrinking took none away. */
const shrunkText = ({ before, after }: Kept['commands'], what: string): string =>
  before === after ? counted(after, what) : `${counted(after, what)} of ${before}`

const heading = ({ found, runs, huntTarget }: Hunt): string =>
  `${found.length.toLocaleString('en')} of ${counted(runs, 'run')} broke something${under(huntTarget)}`

function nothing(hunt: Hunt): string {
  const { runs, events, huntTarget } = hunt
  if (!isOver(hunt)) return `Nothing broke so far${under(huntTarget)}.`
  return `Nothing broke in ${counted(runs, 'run')} of ${counted(events, 'event')}${under(huntTarget)}.`
}

const under = ({ lab, mistake, faults }: Hunt['huntTarget']): string =>
  ` (${[lab, mistake, faults].filter((word) => word !== null).join(', ')})`
