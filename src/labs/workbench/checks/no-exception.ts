import { monitor } from '../../../kit/index.ts'
import { failureText, programFault } from '../../../kit/programs.ts'
import type { Workbench } from '../types.ts'

export const noException = monitor<Workbench>({
  name: 'No Exception',
  says: 'No handler throws, loops for ever or exceeds a limit on size. If one does, its server crashes.',
  source: 'this lab',
  on: ['noted'],
  watch(_memory, event) {
    if (event.type !== 'noted' || event.note.type !== 'failed') return null
    const { process, note } = event
    return {
      text: failureText(process, note.what, note.failure),
      nodes: [process],
      inProgram: programFault(process, note.what, note.failure),
    }
  },
})
