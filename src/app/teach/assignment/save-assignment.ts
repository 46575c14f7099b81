import { type AssignmentFile, writeAssignment } from '../../../assignments/assignment.ts'
import { fileName, save } from '../../frame/controls/save.ts'

export const saveAssignment = (file: AssignmentFile, suffix: 'teacher-copy' | 'assignment'): void =>
  save(fileName([file.title, suffix], 'json'), new Blob([writeAssignment(file)], { type: 'application/json' }))
