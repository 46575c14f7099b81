import { castName, type Headline, plural } from '../../../kit/index.ts'
import type { GossipView, RecordView, RumourView } from '../view-model/view-types.ts'
import { countText, cutRoundsOf, isTie, lastRoundOf, roundsIn, secondsText } from '../view-model/words.ts'
import { contestText, lossText } from './news-words.ts'

/** How long the news took, and what it replaced or how it compares with the news before. */
export function everyoneKnows(view: GossipView, rumour: RumourView): Headline {
  const { servers, rumours, settings, record } = view
  const { id, name, of } = rumour
  const { inRounds = false, interval = settings.pace.round } = record ?? {}
  const span = (count: number) => (inRounds ? plural(count, 'round') : secondsText(count * interval))
  const [rounds, cut] = [record?.doneIn ?? lastRoundOf(rumour, settings.pace), roundsIn(cutRoundsOf(view, rumour))]
  const all =
    of === 1
      ? 'The only running server knows'
      : `${of === 2 ? 'Both' : `All ${countText(of)}`} ${of < servers.length ? 'running ' : ''}servers know`
  const old = rumours[1]
  const isTied = old !== undefined && isTie(id, old.id)
  const isTimed = rounds > 0 && cut === 0 && !isTied && rumour.lastAt === rumour.at.at(-1)
  const fact = `${all} “${name}”${isTimed ? `${inRounds ? ', after' : ' within'} ${span(rounds)}` : ''}.`
  const rival = isTimed ? record?.rival : null
  const isRescued = isTimed && record?.late.length && record.learners.at(-1)?.byAntiEntropy
  const remark = rival
    ? `With ${rival.settings}, it took ${span(rival.doneIn)}.`
    : isRescued
      ? 'The last one heard it by anti-entropy.'
      : old && (isTied ? `It won a tie with “${old.name}” by sorting last.` : replacedText(view, old))
  const reason = rival ? CHANCE : old ? contestText(rumour, old) : MULTIPLY
  const cost =
    rival && settings.mode === 'memberlist' ? limitText(settings.mostCalls) : old && !rival ? '' : wasteText(record)
  return {
    state: 'calm',
    tone: 'good',
    text: remark && fact.length + remark.length < 108 ? `${fact} ${remark}` : fact,
    why:
      cut > 0
        ? `The network was cut for ${secondsText(cut * interval)} while “${name}” spread.${old ? ` ${reason}` : ''}`
        : lossText(view) + reason + cost,
  }
}

/** A write that loses a race was confirmed all the same. */
function replacedText({ record, answers }: GossipView, { id, name }: RumourView): string {
  if (record?.loser?.id !== id) return `It replaced the older “${name}”.`
  const client = answers.find(({ isWrite, answer }) => isWrite && answer === id)?.client
  return `${client ? `${castName(client)}’s` : 'The'} confirmed write “${name}” is overwritten.`
}

const MULTIPLY = 'The servers that know multiply, so ten times as many need only a little longer.'
const CHANCE =
  'The more calls arrive, the faster the servers that know multiply. But partners are picked at random, so one try can be lucky or unlucky.'

const limitText = (mostCalls: number): string =>
  `\nEach server stops after ${plural(mostCalls, 'call')}. So the fan-out changes how soon the calls are made, not how many.`

function wasteText(record: RecordView | null): string {
  const { repeated = 0, useful = 0, lost = 0, round = 0 } = record?.rounds.at(-1) ?? {}
  if (!record?.inRounds || repeated <= useful) return ''
  return `\nIn round ${round}, ${countText(repeated)} of ${plural(repeated + useful + lost, 'call')} reached a server that knew already. No caller can see that.`
}
