import type { Opinion } from '../../protocol/byzantine/oral-messages.ts'
import { type LabProps, Section, ServerSelect, Tool } from '../../../../ui/index.ts'
import type { GeneralsConfig } from '../../protocol/config.ts'
import type { CouncilView, GeneralsView } from '../../view-model/view-types.ts'
import { personOf } from '../../view-model/describe.ts'
import { WhoToldWhom } from './WhoToldWhom.tsx'

/** The reports that one lieutenant has received, and its decision. */
export function Tree(props: LabProps<GeneralsView> & { council: CouncilView }) {
  const { view, council, setWindow } = props
  const ids = view.people.map(({ id }) => id)
  const lieutenants = ids.slice(1)
  const of = council.tree?.of ?? lieutenants[0] ?? ''
  return (
    <Section className="generals-tree">
      <h3 className="section-title">
        What{' '}
        <ServerSelect
          label="Lieutenant"
          servers={lieutenants}
          value={of}
          onChange={(id) => setWindow({ chosen: ids.indexOf(id) })}
        />{' '}
        has heard
      </h3>
      {council.tree === null ? <Proofs {...props} /> : <Heard {...props} tree={council.tree} />}
      {view.promise !== null && <p className="generals-says">{view.promise.says}</p>}
      <WhyFour {...props} />
      {view.problem === 'oral' && <WhoToldWhom ids={ids} told={council.told} />}
    </Section>
  )
}

function Heard({ tree, view }: { tree: NonNullable<CouncilView['tree']>; view: GeneralsView }) {
  const { root, of } = tree
  const voices = [root.held, ...root.below.map(({ value }) => value)]
  const count = (value: string): number => voices.filter((one) => (one ?? 'retreat') === value).length
  const decided = personOf(view, of)?.standing
  return (
    <>
      <ul className="plain-list">
        <Said node={root} text={`${root.path[0]} said to ${of}`} />
        {root.below.map((node) => (
          <Branch key={node.path.join()} node={node} />
        ))}
      </ul>
      <p>
        {count('attack')} × attack, {count('retreat')} × retreat: <strong>{root.value}</strong>
        {decided === 'waits' ? ' so far. A missing report counts as retreat' : ''}.
      </p>
    </>
  )
}

/** `L2 says that C said`, with what others say about that below it. */
function Branch({ node }: { node: Opinion }) {
  const [commander, ...relays] = node.path
  const text = `${relays.toReversed().join(' says that ')} says that ${commander} said`
  if (node.below.length === 0) return <Said node={node} text={text} />
  return (
    <li>
      <details>
        <summary>
          {text} <Value value={node.value} />
        </summary>
        <ul className="plain-list">
          <Said node={node} text="told directly" />
          {node.below.map((one) => (
            <Branch key={one.path.join()} node={one} />
          ))}
        </ul>
      </details>
    </li>
  )
}

const Said = ({ node, text }: { node: Opinion; text: string }) => (
  <li>
    {text} <Value value={node.held} />
  </li>
)

const Value = ({ value }: { value: string | null }) => (
  <strong className="generals-value" data-value={value ?? undefined}>
    {value ?? 'nothing yet'}
  </strong>
)

function Proofs({ council }: { council: CouncilView }) {
  return (
    <ul className="plain-list">
      {council.proofs.map(({ id, values }) => (
        <li key={id}>
          {id} has orders signed by {council.commander}: {values.length === 0 ? 'none yet' : null}
          {values.map((value) => (
            <Value key={value} value={value} />
          ))}
          {values.length > 1 && ' – proof that the commander lied'}
        </li>
      ))}
    </ul>
  )
}

/** Explains why one traitor takes four generals, in terms of the current run. */
function WhyFour(props: LabProps<GeneralsView>) {
  const { view, world, begin } = props
  const { traitors } = world.config as GeneralsConfig
  if (view.problem === 'signed')
    return (
      <p>
        Nobody can pass on an order that the commander has not signed. So a liar can only be silent, or give itself
        away.
      </p>
    )
  if (traitors !== 1 || view.problem !== 'oral') return null
  if (world.processes.length === 3) return <ThreeFail {...props} />
  return (
    <>
      <h3 className="section-title">Why do you need four?</h3>
      <p>
        With three generals, a lieutenant hears two reports. If they differ, it cannot know which is the lie. A fourth
        general adds a third report, and two true ones outvote one lie.
      </p>
      {begin !== undefined && (
        <Tool onClick={() => begin({ servers: 3, config: { order: 'attack', liars: 'L2 flip' } })}>
          Try it with three
        </Tool>
      )}
    </>
  )
}

function ThreeFail({ view, world, begin }: LabProps<GeneralsView>) {
  const { mistakes } = world.config as GeneralsConfig
  const present = view.people.flatMap(({ id, traitor }) => (traitor === null ? [] : [`${id} ${traitor}`])).join()
  const trusting = (tieGoesToOwnOrder: boolean) => ({ ...mistakes, tieGoesToOwnOrder })
  return (
    <>
      <h3 className="section-title">Why do you need four?</h3>
      <p>
        A lieutenant that hears two different orders <strong>cannot know who lies</strong>. If a tie means retreat, a
        lying L2 can make L1 ignore a loyal commander. If L1 always trusts the commander, a lying C can split L1 and L2.
      </p>
      {begin !== undefined && (
        <div className="split-row">
          {FAILURES.map(({ label, liars, trusts }) => (
            <Tool
              key={label}
              pressed={present === liars && mistakes.tieGoesToOwnOrder === trusts}
              onClick={() => begin({ config: { order: 'attack', liars, mistakes: trusting(trusts) } })}
            >
              {label}
            </Tool>
          ))}
          <Tool onClick={() => begin({ servers: 4, config: { mistakes: trusting(false) } })}>Add a fourth general</Tool>
        </div>
      )}
    </>
  )
}

/** Each way to break a tie, with the traitor that defeats it. */
const FAILURES = [
  { label: 'A tie means retreat, and L2 lies', liars: 'L2 flip', trusts: false },
  { label: 'Trust C, and C lies', liars: 'C split', trusts: true },
]
