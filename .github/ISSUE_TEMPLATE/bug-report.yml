name: Bug report
description: Something does not work as it should.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Issues are public, so leave out invite links and private notes. Report vulnerabilities through the Security tab instead.
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce
      description: Include how many laptops were in the group, and whether any were offline.
    validations:
      required: true
  - type: textarea
    id: result
    attributes:
      label: What did you expect, and what happened instead?
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Raftpad version and operating system
      description: The version is under About in the settings.
    validations:
      required: true
  - type: textarea
    id: report
    attributes:
      label: Diagnostic report or screenshots
      description: You can save a report from the app's Help menu.
