import { formatDuration } from '../../../base/units.ts'
import { badNews } from '../../../features/outcome/result.ts'
import { metricOfResult, runMetrics } from '../../../features/survey/run-metrics.ts'
import { useOutcome } from '../../core/answers/outcome.ts'
import { BeforeChoice, Menu, MenuItem } from '../../../ui/controls/Menu.tsx'
import { useMenuButton } from '../../../ui/controls/MenuButton.tsx'
import { Popover } from '../../../ui/controls/Popover.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { LENGTHS, MY_RUN, NOTHING, otherSettings } from './choice.ts'
import { change, jobOnPage } from './open.ts'
import type { Chart } from './session.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { Select } from '../../frame/fields/Select.tsx'

/** The question, what each run does, and the setting that is compared. */
export function Heading({ chart }: { chart: Chart }) {
  const { lab, choice, plan } = chart
  const { run, measure, compare } = choice
  const comparisons = plan.question.comparisons.map(({ id, label }) => ({ value: id, label }))
  const options = [...comparisons, { value: NOTHING, label: 'Nothing' }]
  if (chart.back)
    return (
      <header className="row survey-heading">
        <h2>{plan.question.title}</h2>
        <p>
          {plan.does} {plan.changes}
        </p>
      </header>
    )
  return (
    <header className="row survey-heading">
      <QuestionMenu chart={chart} />
      <div className="survey-choices" data-picture="none">
        {'until' in measure && (
          <Select
            label="Length of each run"
            options={[...new Set([...LENGTHS, measure.until])].map((value) => ({
              value,
              label: `${formatDuration(value)} each`,
            }))}
            value={measure.until}
            onChange={(until) => change({ ...choice, measure: { ...measure, until } })}
          />
        )}
        <label>
          Compare
          <Select options={options} value={compare} onChange={(id) => change({ run, measure, compare: id })}>
            <optgroup label="Settings">
              {otherSettings(lab, plan.question, plan.rows[0]?.job ?? choice, compare).map(({ key, label }) => (
                <option key={key} value={key}>
                  {label}
                </option>
              ))}
            </optgroup>
          </Select>
        </label>
      </div>
      <p>
        {plan.does} {plan.changes}
      </p>
    </header>
  )
}

const ask = ({ run, measure }: Chart['choice'], survey: string): void =>
  change('metric' in measure ? jobOnPage(survey) : { run, measure: { survey } })

/** Shows that the lab has another question. */
export function NextQuestion({ chart: { surveys, choice, plan } }: { chart: Chart }) {
  const other = surveys[surveys.findIndex(({ id }) => id === plan.question.id) + 1] ?? surveys[0]
  if (other === undefined || other.id === plan.question.id) return null
  return (
    <LinkButton className="survey-next" onClick={() => ask(choice, other.id)}>
      Next: {other.title}
    </LinkButton>
  )
}

function QuestionMenu({ chart: { lab, surveys, choice, plan } }: { chart: Chart }) {
  const { open, close, button } = useMenuButton()
  const isMine = 'metric' in choice.measure
  const measure = (metric: string) => {
    const wish = isMine ? choice : jobOnPage(MY_RUN)
    change({ ...wish, measure: { ...wish.measure, metric, says: undefined } })
  }
  const [worst] = badNews(useOutcome())
  return (
    <div>
      <h2>
        <button type="button" title="Choose another question" {...button}>
          {isMine && 'My run: '}
          {plan.question.title}
          <span data-picture="none">
            <Icon name="chevronDown" />
          </span>
        </button>
      </h2>
      {open && (
        <Popover>
          <Menu label="Questions" onClose={close}>
            <BeforeChoice value={() => close('chosen')}>
              {surveys.map(({ id, title }) => (
                <MenuItem key={id} checked={id === plan.question.id} onChoose={() => ask(choice, id)}>
                  {title}
                </MenuItem>
              ))}
              {surveys.length > 0 && <hr className="menu-line" />}
              {worst && (
                <MenuItem
                  checked={metricOfResult(worst.id) === plan.question.id}
                  onChoose={() => change(jobOnPage(MY_RUN, worst))}
                >
                  My run: how often {worst.generally ?? worst.says}
                </MenuItem>
              )}
              {runMetrics(lab).map(({ name, label }) => (
                <MenuItem key={name} checked={name === plan.question.id} onChoose={() => measure(name)}>
                  My run: {label}
                </MenuItem>
              ))}
            </BeforeChoice>
          </Menu>
        </Popover>
      )}
    </div>
  )
}
