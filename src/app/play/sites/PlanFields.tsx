import { MOST_SERVERS, pairsOf } from '../../../contract/sites/plan-problem.ts'
import { Stepper } from '../../../ui/controls/Stepper.tsx'
import { TextField } from '../../../ui/controls/TextField.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { type Draft, type DraftSite, serversIn, tripText } from './draft.ts'

interface FieldsProps {
  draft: Draft
  onChange(draft: Draft): void
  /** The attributes that name a field, and tie it to its problem. */
  marks(field: string): object
}

export const whyNoMoreServers = (draft: Draft): string | null =>
  serversIn(draft) < MOST_SERVERS ? null : `${MOST_SERVERS} servers in all is the most`

export function SiteFields(props: FieldsProps & { site: DraftSite; usualClient: string; onRemove(): void }) {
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
      <legend>Round trips in ms, as ping gives them. Long ones raise the default timeouts.</legend>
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
