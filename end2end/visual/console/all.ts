// The scenarios of the admin console.
import { accessScenarios } from "./access.ts";
import { applicationsScenarios } from "./applications.ts";
import { auditScenarios } from "./audit.ts";
import { directoryScenarios } from "./directory.ts";
import { emailScenarios } from "./email.ts";
import { groupsScenarios } from "./groups.ts";
import { overviewScenarios } from "./overview.ts";
import { peopleScenarios } from "./people.ts";
import { personScenarios } from "./person.ts";

export const consoleScenarios = Object.entries({
  ...overviewScenarios,
  ...peopleScenarios,
  ...personScenarios,
  ...emailScenarios,
  ...groupsScenarios,
  ...directoryScenarios,
  ...applicationsScenarios,
  ...accessScenarios,
  ...auditScenarios,
});
