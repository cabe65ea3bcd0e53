; Windows allows the connections of the other laptops only with a rule in its firewall. Only an administrator can change
; these rules, so Windows asks once. Without the rule, the page "Find the others" in the app shows the same commands.
; The first command removes rules that block Raftpad. Windows adds them if a person cancels its question about the app.
!macro customInstall
  ${ifNot} ${isUpdated}
    ExecShellWait "runas" "$SYSDIR\cmd.exe" '/c "netsh advfirewall firewall delete rule name=all program="$INSTDIR\${APP_EXECUTABLE_FILENAME}" & netsh advfirewall firewall add rule name=Raftpad dir=in action=allow program="$INSTDIR\${APP_EXECUTABLE_FILENAME}" remoteip=localsubnet"' SW_HIDE
  ${endIf}
  ; electron-builder registers file types on Windows, but no links.
  WriteRegStr SHELL_CONTEXT "Software\Classes\raftpad" "" "URL:raftpad"
  WriteRegStr SHELL_CONTEXT "Software\Classes\raftpad" "URL Protocol" ""
  WriteRegStr SHELL_CONTEXT "Software\Classes\raftpad\shell\open\command" "" '"$INSTDIR\${APP_EXECUTABLE_FILENAME}" "%1"'
!macroend

!macro customUnInstall
  ${ifNot} ${isUpdated}
    ExecShellWait "runas" "$SYSDIR\netsh.exe" 'advfirewall firewall delete rule name=all program="$INSTDIR\${APP_EXECUTABLE_FILENAME}"' SW_HIDE
    DeleteRegValue HKCU "Software\Microsoft\Windows\CurrentVersion\Run" "${APP_ID}"
    DeleteRegKey SHELL_CONTEXT "Software\Classes\raftpad"
    ; The app registers its links for the account, also if it is installed for all accounts.
    DeleteRegKey HKCU "Software\Classes\raftpad"
    MessageBox MB_OK|MB_ICONINFORMATION "Your notes are still on this laptop, in %APPDATA%\Raftpad.$\r$\n$\r$\nDelete this folder if you no longer need them." /SD IDOK
  ${endIf}
!macroend
