import type { AnyLab } from '../../../features/definition/definition.ts'
import { MOST_SERVERS, pairsOf } from '../../../features/sites/plan-problem.ts'
import { copiesOf } from '../../../features/sites/sites.ts'
import type { SiteSystem } from '../../../features/survey/site-system.ts'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { Stepper } from '../../../ui/controls/Stepper.tsx'
import { TextField } from '../../../ui/controls/TextField.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { copiesAt, type Draft, type DraftSite, serversIn, tripText } from './draft.ts'
import { fieldText, type SystemDraft } from './system-draft.ts'
import { Select } from '../../frame/fields/Select.tsx'

interface FieldsProps {
  draft: Draft
  onChange(draft: Draft): void
  /** The attributes that name a field, and tie it to its problem. */
  marks(field: string): object
}

export const whyNoMoreServers = (draft: Draft): string | null =>
  serversIn(draft) < MOST_SERVERS ? null : `${MOST_SERVERS} servers in all is the most`

interface SystemProps extends Pick<FieldsProps, 'marks'> {
  systems: readonly SiteSystem[]
  chosen: SystemDraft
  lab: AnyLab
  config: object
  onChange(chosen: SystemDraft): void
}

const SITE_KINDS = ['Zones of one data centre', 'Data centres'].map((label, value) => ({ value, label }))

export function SystemFields({ systems, chosen, lab, config, onChange, marks }: SystemProps) {
  const { system, typed } = chosen
  const areZones = copiesOf(config).length === 0
  const type = (key: string, text: string) => onChange({ ...chosen, typed: { ...typed, [key]: text } })
  return (
    <fieldset className="plan-trips" aria-label="System and its settings">
      <div className="plan-system row">
        <Segments
          label="System"
          options={systems.map(({ name }, value) => ({ value, label: name }))}
          value={systems.indexOf(system)}
          onChange={(place) => onChange({ ...chosen, system: systems[place] ?? system })}
        />
        <span className="dim">{system.says}</span>
      </div>
      {system.inZones && (
        <div className="plan-system row">
          <Segments
            label="The sites are"
            options={SITE_KINDS}
            value={areZones ? 0 : 1}
            onChange={(kind) => onChange({ ...chosen, areZones: kind === 0 })}
          />
          <span className="dim">
            {areZones
              ? 'Each zone is a rack, and a local level counts the copies in all of them.'
              : 'Each has its own copies, and a local level counts only those.'}
          </span>
        </div>
      )}
      {system.fields.map((one) => {
        const { key, label, among } = one
        const usual = fieldText(lab, config, one)
        const field = { value: typed[key] ?? usual, ...marks(key) }
        return among ? (
          <div key={key} className="text-field">
            <label htmlFor={`plan-${key}`}>{label}</label>
            <Select
              id={`plan-${key}`}
              options={[...new Set([...among, usual])]}
              {...field}
              onChange={(text) => type(key, text)}
            />
          </div>
        ) : (
          <TextField
            key={key}
            label={`${label} in ms`}
            inputMode="decimal"
            {...field}
            onChange={(text) => type(key, text)}
          />
        )
      })}
    </fieldset>
  )
}

export function SiteFields(
  props: FieldsProps & { site: DraftSite; usualClient: string; hasCopies: boolean; onRemove(): void },
) {
  const { draft, site, marks } = props
  const place = draft.indexOf(site)
  const change = (part: Partial<DraftSite>) => props.onChange(draft.with(place, { ...site, ...part }))
  const before = serversIn(draft.slice(0, place))
  return (
    <fieldset className="plan-site" aria-label={site.name}>
      <div className="plan-site-name">
        <TextField
          label={`Site ${place + 1}`}
          value={site.name}
          onChange={(name) => change({ name })}
          {...marks(`site ${place}`)}
        />
        {draft.length > 2 && (
          <Tool className="icon-button" label={`Remove ${site.name}`} title="Remove this site" onClick={props.onRemove}>
            <Icon name="close" />
          </Tool>
        )}
      </div>
      <TextField
        label="Client"
        placeholder={props.usualClient}
        value={site.client}
        onChange={(client) => change({ client })}
        {...marks(`client ${place}`)}
      />
      {props.hasCopies && (
        <Stepper
          label="Copies"
          value={copiesAt(site)}
          min={0}
          max={site.count}
          onChange={(copies) => change({ copies })}
        />
      )}
      <Stepper
        label="Servers"
        value={site.count}
        min={1}
        max={MOST_SERVERS}
        whyNot={(count) => (count > site.count ? whyNoMoreServers(draft) : null)}
        onChange={(count) => change({ count })}
      />
      {[...Array.from({ length: site.count }).keys()].map((server) => (
        <TextField
          key={server}
          label={`Server ${server + 1} in ${site.name}`}
          hideLabel
          placeholder={`n${before + server + 1}`}
          value={site.servers[server] ?? ''}
          onChange={(name) => change({ servers: { ...site.servers, [server]: name } })}
          {...marks(`server ${place} ${server}`)}
        />
      ))}
    </fieldset>
  )
}

export function TripFields({ draft, onChange, marks }: FieldsProps) {
  const change = (a: number, b: number, text: string) =>
    onChange(
      draft.map((site, i) => (i === b ? { ...site, trips: { ...site.trips, [draft[a]?.id ?? -1]: text } } : site)),
    )
  return (
    <fieldset className="plan-trips">
      <legend>Round trips in ms, as ping gives them</legend>
      {pairsOf(draft).map(({ a, b, key }) => (
        <TextField
          key={`${a} ${b}`}
          label={key}
          inputMode="decimal"
          value={tripText(draft, a, b)}
          onChange={(text) => change(a, b, text)}
          {...marks(`trip ${a} ${b}`)}
        />
      ))}
    </fieldset>
  )
}
