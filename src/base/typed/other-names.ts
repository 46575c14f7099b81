/** `pre-vote`, `PreVote` and `pre_vote` are spelt alike. */
export const plainSpelling = (word: string): string => word.toLowerCase().replace(/[\s_-]/g, '')

/** What etcd and Cassandra call our fields, settings and verbs, in plain spelling. */
const EQUIVALENTS = new Map(
  Object.entries({
    replication: 'copies',
    replicationfactor: 'n',
    numtokens: 'tokens',
    consistency: 'w r',
    consistencylevel: 'w r',
    writerequesttimeout: 'requestTimeout',
    readrequesttimeout: 'readTimeout',
    phiconvictthreshold: 'downAfter',
    electiontimeout: 'electionTimeoutMin electionTimeoutMax',
    put: 'write',
    get: 'read',
    del: 'delete',
    moveleader: 'transfer',
    decommission: 'leave',
    removenode: 'remove',
  }),
)

/** The end of an error message, if the word is another spelling or a real system's name for some of these names. */
export function equivalentText(word: string, names: readonly string[]): string {
  const plain = plainSpelling(word.slice(0, 80))
  const equivalents = EQUIVALENTS.get(plain)?.split(' ')
  const meant = names.filter((name) => plainSpelling(name) === plain || equivalents?.includes(name))
  return meant.length === 0 ? '' : `; did you mean ${meant.join(' and ')}?`
}
