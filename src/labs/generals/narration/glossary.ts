import { glossaryOf } from '../../../kit/index.ts'

const LAMPORT = 'Lamport, Shostak & Pease 1982'
const CASTRO = 'Castro & Liskov 1999'

/** The terms that the lessons use. */
export const glossary = glossaryOf({
  acknowledgement: {
    forms: ['acknowledgements', 'acknowledges'],
    says: 'A message that confirms another message. It can be lost, too, and its sender will not know.',
    source: 'Gray 1978, §5.8.3.3',
  },
  messenger: {
    forms: ['messengers'],
    says: 'One copy of a message on its way. It may be lost, and its sender is not told.',
    source: 'Gray 1978, §5.8.3.3',
  },
  'Two Generals': {
    says: 'Two armies must attack together, and every messenger between them may be lost. No plan makes both certain.',
    source: 'Gray 1978, §5.8.3.3',
  },
  'remote call': {
    forms: ['RPC'],
    says: 'A request to another computer, and its answer. Either may be lost.',
    source: 'Birrell & Nelson 1984',
  },
  retry: {
    forms: ['retries'],
    says: 'Sending a request again because no answer came. The first one may have run all the same.',
    source: 'Birrell & Nelson 1984',
  },
  backoff: {
    says: 'Waiting longer before each further retry, so that an overloaded server can recover.',
    source: 'RFC 6298, §5.5',
  },
  idempotent: {
    forms: ['idempotency key'],
    says: 'Doing it twice changes nothing more than doing it once. A name for each request, kept by the receiver, makes it so.',
    source: 'Stripe, Idempotent requests',
  },
  Byzantine: {
    forms: ['Byzantine fault', 'Byzantine faults'],
    says: 'A fault that shows different things to different observers, like a traitor who tells each one something else.',
    source: LAMPORT,
  },
  traitor: {
    forms: ['traitors', 'liar', 'liars'],
    says: 'Somebody who may say anything to anybody, or nothing. A broken program or disk can do the same.',
    source: LAMPORT,
  },
  replica: {
    forms: ['replicas'],
    says: 'One of the servers that all keep the same state by executing the same requests in the same order.',
    source: CASTRO,
  },
  primary: {
    says: 'The replica that gives each request its number in the present view. The others check what it says.',
    source: `${CASTRO}, §4.1`,
  },
  view: {
    forms: ['views', 'view change', 'new view'],
    says: 'The time in which one replica is the primary. If it does not serve, the others go on to the next view.',
    source: `${CASTRO}, §4.4`,
  },
  quorum: {
    forms: ['quorums'],
    says: 'Enough replicas that any two such groups share a loyal one: 2f + 1 of 3f + 1.',
    source: `${CASTRO}, §4.2`,
  },
  prepared: {
    forms: ['prepare', 'prepares'],
    says: 'A quorum has accepted this request for this number, so no other one can prepare there in this view.',
    source: `${CASTRO}, §4.2`,
  },
  committed: {
    forms: ['commit', 'commits'],
    says: 'A quorum knows that the request has prepared, so every later view will know it, too.',
    source: `${CASTRO}, §4.2`,
  },
})
