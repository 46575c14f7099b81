import { glossaryOf } from '../../../kit/index.ts'

const LOCKS = 'Coulouris and others, Distributed Systems, §15.2'
const ELECTIONS = 'Coulouris and others, Distributed Systems, §15.3'

export const glossary = glossaryOf({
  'ring election': {
    forms: ['Chang–Roberts'],
    says: 'Ids travel one way around a ring. A server passes on only higher ids, so only the highest returns to its owner.',
    source: 'Chang & Roberts 1979',
  },
  participant: {
    forms: ['participants'],
    says: 'A server of the ring that has sent an id in this election. It drops ids below its own.',
    source: ELECTIONS,
  },
  elected: {
    says: 'The message that goes around the ring to announce the winner.',
    source: ELECTIONS,
  },
  'message complexity': {
    forms: ['worst case'],
    says: 'The number of messages that an algorithm sends among n servers. The worst case is the most for a given situation, such as one starter or a crashed leader.',
    source: ELECTIONS,
  },
  'bully algorithm': {
    forms: ['bully'],
    says: 'A server asks all higher ids, and leads if none answers in time. A higher server that returns takes over.',
    source: 'Garcia-Molina 1982',
  },
  coordinator: {
    says: 'The bully algorithm’s word for the leader, and for the message with which it announces itself.',
    source: 'Garcia-Molina 1982',
  },
  'split brain': {
    says: 'Two parts of a cluster each have a leader that acts, and neither knows of the other.',
    source: 'Kleppmann 2017, chapter 5',
  },
  'mutual exclusion': {
    says: 'The guarantee of a lock: at most one server is in the critical section.',
    source: LOCKS,
  },
  'critical section': {
    says: 'Work that only one server may do at a time, such as changing a shared file.',
    source: LOCKS,
  },
  'lock manager': {
    forms: ['manager'],
    says: 'One process that queues the requests for a lock, and grants it to one server at a time.',
    source: LOCKS,
  },
  'token ring': {
    forms: ['token'],
    says: 'One message, the token, circles among the servers. Only the server that has it may enter.',
    source: LOCKS,
  },
  'Ricart–Agrawala': {
    says: 'A lock without a manager. A server asks all others, and enters once each has replied.',
    source: 'Ricart & Agrawala 1981',
  },
  'deferred reply': {
    forms: ['defers', 'deferred'],
    says: 'A reply that a server holds back until it has left the critical section.',
    source: 'Ricart & Agrawala 1981',
  },
  'Lamport timestamp': {
    forms: ['timestamp', 'timestamps'],
    says: 'A counter that a server raises above every timestamp that it receives. So a request is ordered after all that its sender has seen.',
    source: 'Lamport 1978',
  },
})
