import { clientName } from '../../../../../kit/index.ts'
import { hueColor, type LabProps, type TimeLane, TimeStage } from '../../../../../ui/index.ts'
import { claimantOf, operationText, outcomeText } from '../../../narration/labels.ts'
import type { PaxosView } from '../../../view-model/view-types.ts'
import { ownerOf } from '../../../view-model/claims.ts'

const OPEN = ['timed out, but may still take effect', 'may still take effect']

/** The latest requests on one time axis, each from its start to its answer. One without an answer stays open. */
export function History(props: LabProps<PaxosView>) {
  const { requests } = props.view
  const lanes = requests.map((request): TimeLane => {
    const { client, from, to, outcome } = request
    const { text, hue } = wordsOf(request)
    const color = hueColor(hue)
    const open = outcome.type === 'unknown' && ({ from: to, to: Infinity, look: 'dashed', color, text: OPEN } as const)
    return { id: `${client} ${from}`, name: text, spans: [{ from, to, color }, open] }
  })
  const chart = { lanes, domain: [requests[0]?.from ?? 0, props.at], ticks: [] } as const
  return <TimeStage of={props} label="The requests over time" className="paxos" part="history" {...chart} />
}

function wordsOf({ client, what, outcome }: PaxosView['requests'][number]): { text: string; hue: number | null } {
  if (outcome.type === 'read') {
    const owner = outcome.value === null ? null : ownerOf(outcome.value)
    return {
      text: `${clientName(client) ?? client} reads: ${owner ? `taken by ${owner.text}` : 'free'}`,
      hue: owner?.hue ?? null,
    }
  }
  const claimant = claimantOf(what)
  return {
    text: `${claimant === null ? operationText(what) : `${claimant} claims the name`}: ${outcomeText(outcome).text}`,
    hue: 'value' in what ? ownerOf(what.value).hue : null,
  }
}
