import { stringify } from 'yaml'
import { type CourseFile, forStudents } from '../../../assignments/course/course-file.ts'
import { writeCourseLink } from '../../../assignments/course/course-link.ts'
import { assignmentsOf } from '../../../assignments/course/course-secrets.ts'
import { readScenarioText } from '../../../files/scenario/scenario-text.ts'
import { plural } from '../../../kit/text.ts'
import { LinkButton } from '../../../ui/controls/buttons.tsx'
import { EarlierVersions } from '../../../ui/EarlierVersions.tsx'
import { fileName, save } from '../../frame/controls/save.ts'
import { willOpen } from '../../core/open/pending.ts'
import { openManual } from '../../core/pages/open-manual.ts'
import { FileButton } from '../../frame/catalogue/sheet-parts.tsx'
import { saveBackup } from '../../frame/storage/save-backup.ts'
import { HandOut } from '../assignment/HandOut.tsx'
import { StudentLink } from '../assignment/StudentLink.tsx'
import { addFiles, restoreVersion, setSecrets, startFromSample, startNew } from './draft.ts'
import { keptCourse } from './kept-course.ts'

/** In YAML, or in JSON if the course is beyond the limits for YAML. */
function saveCourse(file: CourseFile, suffix: string): void {
  const yaml = stringify(file, { aliasDuplicateObjects: false })
  const isYaml = readScenarioText(yaml, 'course.yaml').ok
  const text = isYaml ? yaml : `${JSON.stringify(file, null, 1)}\n`
  save(
    fileName([file.title, suffix], isYaml ? 'yaml' : 'json'),
    new Blob([text], { type: isYaml ? 'application/yaml' : 'application/json' }),
  )
}

/** The course's link and files. */
export function Outputs({ file }: { file: CourseFile }) {
  const items = file.weeks.flatMap((week) => week.items).length
  return (
    <>
      {items === 0 ? (
        <p className="sheet-note set-empty">Add a lesson, and the link for your students appears here.</p>
      ) : (
        <div className="stack set-outputs">
          <b>
            {plural(file.weeks.length, 'week')}, {plural(items, 'item')}
          </b>
          <HandOut
            assignments={assignmentsOf(file)}
            link={<StudentLink kind="course" file={file} write={writeCourseLink} />}
            onSaveForStudents={() => saveCourse(forStudents(file), 'course')}
            onSaveCopy={(secrets) => saveCourse(setSecrets(secrets), 'teacher-copy')}
          />
          <p>
            Only your copy has your speaker notes and model answers, and marks the questions. After a change, send the
            new link: students keep their progress. For one address all semester,{' '}
            <LinkButton onClick={() => openManual('TEACHING', 'host-the-page')}>host it yourself</LinkButton>.
          </p>
        </div>
      )}
      <p className="row set-more">
        <FileButton className="link-button" accept=".json,.yaml,.yml" onFiles={(files) => void addFiles(files)}>
          Open a course file
        </FileButton>
        <LinkButton onClick={items > 0 ? startNew : () => willOpen(startFromSample())}>
          {items > 0 ? 'Start an empty course' : 'Open the sample semester'}
        </LinkButton>
        <LinkButton onClick={saveBackup}>Save a backup</LinkButton>
      </p>
      <EarlierVersions<CourseFile>
        kept={keptCourse}
        titleOf={({ value }) => `${value.title || 'Untitled course'}, ${plural(value.weeks.length, 'week')}`}
        onRestore={({ value }) => willOpen(restoreVersion(value))}
      />
    </>
  )
}
