import { glossaryOf } from '../../../kit/index.ts'

/** The terms that the lessons use. */
export const glossary = glossaryOf({
  event: {
    forms: ['events'],
    says: 'Something that happens at one process: here deciding, sending a note or receiving one.',
    source: 'Lamport 1978',
  },
  'happened before': {
    forms: ['happens before'],
    says: 'Earlier on the same process, or linked to it by messages. If neither event happened before the other, they are concurrent.',
    source: 'Lamport 1978',
  },
  concurrent: {
    says: 'Neither of two events can have known of the other. They need not be at the same time.',
    source: 'Lamport 1978',
  },
  'Lamport clock': {
    forms: ['Lamport clocks', 'Lamport number', 'Lamport numbers'],
    says: 'A counter that goes up with each event and jumps past any number it receives. A cause has a lower number than its effect, but a lower number does not prove an order.',
    source: 'Lamport 1978',
  },
  'vector clock': {
    forms: ['vector clocks', 'vector', 'vectors'],
    says: 'A count for each process. It tells exactly whether one event happened before another.',
    source: 'Fidge 1988; Mattern 1989',
  },
  'consistent cut': {
    forms: ['consistent'],
    says: 'A line through time, before which every event has all its causes. No message is received before it but sent after it.',
    source: 'Mattern 1989',
  },
  'version vector': {
    forms: ['version vectors'],
    says: 'Counts who has changed one value how often, and nothing else. What Riak calls a vector clock is one.',
    source: 'Parker et al. 1983',
  },
  sibling: {
    forms: ['siblings'],
    says: 'A version that is kept beside another because neither followed the other. Somebody must choose.',
    source: 'Riak; DeCandia et al. 2007 §4.4',
  },
  'last write wins': {
    forms: ['the last write wins'],
    says: 'The version with the higher timestamp is kept. The other is dropped, though it was acknowledged.',
    source: 'Cassandra',
  },
  'hybrid clock': {
    forms: ['hybrid clocks', 'hybrid stamp', 'hybrid stamps'],
    says: 'The highest wall time seen so far, plus a counter. It stays close to real time and orders causes before effects.',
    source: 'Kulkarni et al. 2014; CockroachDB',
  },
  offset: {
    forms: ['offsets'],
    says: 'How far one clock is ahead of another.',
    source: 'RFC 5905 §4',
  },
  drift: {
    says: 'How much too fast or too slow a clock runs. 15 parts per million is more than a second a day.',
    source: 'RFC 5905 §4',
  },
  'round trip': {
    forms: ['round trips'],
    says: 'The time from request to reply, minus the server’s processing time.',
    source: 'RFC 5905 §8',
  },
  NTP: {
    says: 'The Network Time Protocol: it asks several time servers, takes the quickest answers, and follows the majority.',
    source: 'RFC 5905',
  },
  'time server': {
    forms: ['time servers'],
    says: 'A computer that tells the time. One beside a GPS receiver has stratum 1, those that ask it stratum 2.',
    source: 'RFC 5905 §3',
  },
  'commit wait': {
    says: 'A write is answered only when its stamp is certainly past on all clocks.',
    source: 'Corbett et al. 2012 §4.1.2',
  },
  'leap second': {
    forms: ['leap seconds'],
    says: 'A second that is put in so that clocks keep up with the earth. A time of day then comes twice.',
    source: 'ITU-R TF.460',
  },
  stratum: {
    forms: ['strata'],
    says: 'A clock’s level in NTP: 1 beside a reference clock such as GPS, and one more than its time server otherwise.',
    source: 'RFC 5905 §3',
  },
  'error bound': {
    forms: ['error bounds', 'root distance'],
    says: 'The most that a clock can be wrong, if the reference clock is right. NTP calls it the root distance.',
    source: 'RFC 5905 §4',
  },
  'Cristian’s algorithm': {
    says: 'Sets a clock to a time server’s answer plus half the round trip.',
    source: 'Cristian 1989',
  },
  'monotonic clock': {
    says: 'A clock that is never set, so it never goes back. It measures durations, and not the time of day.',
    source: 'POSIX, CLOCK_MONOTONIC',
  },
  'external consistency': {
    says: 'A write that begins after another was confirmed gets the higher stamp.',
    source: 'Corbett et al. 2012 §4.1.2',
  },
  TrueTime: {
    says: 'Spanner’s clock. It gives a span in which the true time lies.',
    source: 'Corbett et al. 2012 §3',
  },
  'consistency model': {
    says: 'A rule that says which histories of requests and answers a store may produce.',
    source: 'Herlihy & Wing 1990',
  },
  linearizable: {
    says: 'Each operation seems to take effect at one instant between its request and its answer.',
    source: 'Herlihy & Wing 1990',
  },
  'sequentially consistent': {
    forms: ['sequential consistency'],
    says: 'One order of all operations explains every answer, and keeps each client’s own order.',
    source: 'Lamport 1979',
  },
  'causally consistent': {
    says: 'Each client’s reads fit an order of the writes in which causes come first. Clients may order concurrent writes differently.',
    source: 'Ahamad et al. 1995',
  },
  'read your writes': {
    says: 'A client’s read never misses that client’s earlier write.',
    source: 'Terry et al. 1994',
  },
  'monotonic reads': {
    says: 'A client’s read never returns something older than its earlier read did.',
    source: 'Terry et al. 1994',
  },
})
