import { type LabProps, Section } from '../../../../ui/index.ts'
import type { Value } from '../../protocol/config.ts'
import type { TacticName } from '../../protocol/state.ts'
import type { GeneralsView, PersonView } from '../../view-model/view-types.ts'
import { lie, listeners } from '../actions.ts'
import { canLie, PLANS } from '../../view-model/describe.ts'

/** Sets each participant's plan and fixed orders. */
export function Liars(props: LabProps<GeneralsView>) {
  const { view, begin } = props
  const people = view.people.filter((person) => canLie(view, person))
  if (people.length === 0)
    return (
      <Section title="Nobody lies here">
        <p>
          Two loyal generals, and messengers who may be lost: that is enough to make agreement impossible. Choose the
          topic Byzantine generals to play the traitor.
        </p>
      </Section>
    )
  return (
    <Section title="Who lies">
      {view.promise !== null && (
        <p className="generals-says" data-broken={!view.promise.holds || undefined} role="status">
          {view.promise.says}
        </p>
      )}
      <ul className="generals-liars plain-list">
        {people.map((person) => (
          <li key={person.id}>
            <Liar {...props} person={person} />
          </li>
        ))}
      </ul>
      <p className="generals-says">
        {view.council === null
          ? 'They lie from now on.'
          : begin === undefined
            ? 'Choose before they speak.'
            : 'The generals begin again when you change something here.'}{' '}
        What a traitor says can also be changed on its way: click the message.
      </p>
    </Section>
  )
}

function Liar(props: LabProps<GeneralsView> & { person: PersonView }) {
  const { view, person } = props
  const { id, traitor, lines, status } = person
  const isCouncil = view.council !== null
  return (
    <>
      <label>
        <strong>{id}</strong>
        <select
          className="select"
          aria-label={`How ${id} behaves`}
          value={traitor ?? ''}
          disabled={status !== 'up'}
          onChange={({ target }) => lie(props, id, { plan: (target.value || null) as TacticName | null, lines: {} })}
        >
          <option
            value=""
            disabled={traitor !== null && view.log === null && (!isCouncil || props.begin === undefined)}
          >
            is loyal
          </option>
          {PLANS.map(({ plan, says }) => (
            <option key={plan} value={plan}>
              {says}
            </option>
          ))}
        </select>
      </label>
      {traitor !== null && isCouncil && (
        <span className="lines">
          {listeners(view, id).map((to) => (
            <label key={to}>
              to {to}
              <select
                className="select"
                aria-label={`What ${id} says to ${to}`}
                value={lines[to] ?? ''}
                onChange={({ target }) =>
                  lie(props, id, { plan: traitor, lines: { ...lines, [to]: target.value as Value } })
                }
              >
                <option value="" disabled>
                  by its plan
                </option>
                <option>attack</option>
                <option>retreat</option>
              </select>
            </label>
          ))}
        </span>
      )}
    </>
  )
}
